using EtcdProbeExporter.Runbooks;

namespace EtcdProbeExporter.Cli.CheckData;

/// <summary>The result of <c>check-data</c>.</summary>
/// <param name="Explanation">The reason in words, without a final period.</param>
/// <param name="Runbook">The section to follow. Only a refusal has one.</param>
internal sealed record DataVerdict(VerdictReason Reason, string Explanation, RunbookSection? Runbook = null)
{
    public bool IsRefusal => Runbook is not null;

    /// <summary>Whether a replacement discards nothing that the running cluster lacks, as far as the tests show.</summary>
    public bool IsSafeToReplace { get; init; }

    public IReadOnlyList<SkippedTest> NotTested { get; init; } = [];
}

/// <summary>The values of the JSON field <c>reason</c>. The first nine are the tests, in their order.</summary>
internal enum VerdictReason
{
    Empty,
    ClusterId,
    MemberId,
    SingleMember,
    RemovedMember,
    Served,
    Revision,
    LastPut,
    Restore,
    Login,
    Damaged,
    NoKeys,
    Passed,
    NewMember,
    NoResponse,
    HasKeys,
}

internal sealed record SkippedTest(VerdictReason Test, string Why);

/// <summary>The sections that refusals name.</summary>
internal static class RefusalSections
{
    public static readonly RunbookSection Replace = new("MemberWillNotStart", "replace-a-member");
    public static readonly RunbookSection FindCause = new("MemberWillNotStart", "find-the-cause");
    public static readonly RunbookSection SplitBrain = new("EtcdSplitBrain", "mitigation");
    public static readonly RunbookSection RolledBack = new("EtcdDataRolledBack", "diagnosis");
    public static readonly RunbookSection Unmounted = new("EtcdDataRolledBack", "a-volume-was-not-mounted");
    public static readonly RunbookSection LogIn = new("Platforms", "log-in-with-a-password");
    public static readonly RunbookSection ChooseData = new("Restore", "2-choose-the-data");
}
