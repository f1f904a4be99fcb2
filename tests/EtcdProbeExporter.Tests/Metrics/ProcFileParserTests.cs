using EtcdProbeExporter.Metrics;

namespace EtcdProbeExporter.Tests.Metrics;

public sealed class ProcFileParserTests
{
    [Theory]
    [InlineData("Max open files            20000                524288               files     ", 20000)]
    [InlineData("Max open files            unlimited            unlimited            files     ", double.PositiveInfinity)]
    public void Open_file_soft_limit_is_parsed(string line, double expected) =>
        ProcFileParser.ParseMaxOpenFiles(
            $"""
            Limit                     Soft Limit           Hard Limit           Units     
            Max processes             96365                96365                processes 
            {line}
            Max locked memory         8388608              8388608              bytes     

            """).Should().Be(expected);

    [Theory]
    [InlineData("")]
    [InlineData("Max processes             96365                96365                processes \n")]
    [InlineData("Max open files            many                 524288               files     \n")]
    [InlineData("Max open files ")]
    public void Missing_or_invalid_open_file_limit_returns_null(string limits) =>
        ProcFileParser.ParseMaxOpenFiles(limits).Should().BeNull();

    [Fact]
    public void Boot_time_is_parsed() =>
        ProcFileParser.ParseBootTime("cpu  1 2 3 4\ncpu0 1 2 3 4\nintr 5 0 0\nctxt 99\nbtime 1795222875\nprocesses 9\n").Should()
            .Be(1795222875);

    [Theory]
    [InlineData("")]
    [InlineData("cpu  1 2 3 4\n")]
    [InlineData("btime x\n")]
    public void Missing_or_invalid_boot_time_returns_null(string stat) => ProcFileParser.ParseBootTime(stat).Should().BeNull();
}
