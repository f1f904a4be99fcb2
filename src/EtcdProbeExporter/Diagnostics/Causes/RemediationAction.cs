namespace EtcdProbeExporter.Diagnostics.Causes;

/// <summary>
/// The action of a first step, ordered with the quickest and safest first. If several members fail, one that only needs to be started is
/// brought back first. The member names are public JSON values and must not change.
/// </summary>
internal enum RemediationAction
{
    Start,
    Restart,

    /// <summary>Restore connectivity.</summary>
    Open,
    Repair,
    Renew,
    Correct,
    Free,
    Disarm,
    Replace,
    Stop,

    /// <summary>Reduce the load.</summary>
    Relieve,

    /// <summary>Investigate, because the remediation is not known yet.</summary>
    Look,

    /// <summary>The problem resolves itself.</summary>
    Wait,
}
