using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics;

namespace EtcdProbeExporter.Tests.Diagnostics.Advice;

/// <summary>Two members return empty, m3 misses that rollback, and a power cut later stops the two.</summary>
public sealed class OldDataGuardTests
{
    [Fact]
    public void No_member_is_started_within_an_hour_of_the_rollback()
    {
        var diagnosis = CutPowerAfter(TimeSpan.FromMinutes(59));

        GetStepText(diagnosis, member: 1).Should().StartWith("Do not start any member until").And.EndWith("Keep m3 stopped.");
    }

    /// <summary>The operator may have accepted the loss long ago, and the machine of m3 may be gone.</summary>
    [Fact]
    public void Members_with_the_new_data_are_started_after_that_hour()
    {
        var diagnosis = CutPowerAfter(TimeSpan.FromMinutes(61));

        diagnosis.FirstStep!.Text.Should().StartWith($"Start member m1 on node m1 {StepSafety.StartCondition}.");
        GetStepText(diagnosis, member: 3).Should().StartWith("Keep member m3 stopped");
    }

    private static Diagnosis CutPowerAfter(TimeSpan duration)
    {
        var incident = new DataIncident();
        incident.Run("hhh --- ee- ee- ee-");
        incident.Skip(duration);
        return incident.Run("ee- --- ---");
    }

    private static string GetStepText(Diagnosis diagnosis, int member) =>
        diagnosis.GetStep(diagnosis.FindFault(diagnosis.State.Endpoints[member - 1])!)!.Text;
}
