using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Tests.Verdicts;

public sealed class KnownIndexTests
{
    [Fact]
    public void It_tells_what_was_known_at_a_moment_as_far_back_as_it_is_kept()
    {
        KnownIndex? known = null;
        for (var second = 1; second <= 5 * KnownIndex.Kept; second++)
        {
            known = KnownIndex.After(known, TimeSpan.FromSeconds(second), 10 * (ulong)second);

            for (var asked = 0; asked <= second + 1; asked++)
            {
                var expected = Math.Min(asked, second) is var at && at > Math.Max(0, second - KnownIndex.Kept) ? 10 * (ulong)at : 0;
                known.At(TimeSpan.FromSeconds(asked + 0.5)).Should().Be(expected, $"the lookup is for {asked}.5 s at {second} s");
            }
        }
    }
}
