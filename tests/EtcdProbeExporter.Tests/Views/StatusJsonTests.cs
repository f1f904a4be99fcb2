using System.Text.Json;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Views;

namespace EtcdProbeExporter.Tests.Views;

public sealed class StatusJsonTests
{
    [Fact]
    public void It_says_what_the_table_says()
    {
        using var json = JsonDocument.Parse(new StatusDocument([Diagnosis.Of(Reported.HungLeader())], _ => null).ToString());
        var root = json.RootElement;
        var cluster = root.GetProperty("clusters")[0];
        var stalled = cluster.GetProperty("endpoints")[0];

        root.GetProperty("healthy").GetBoolean().Should().BeFalse();
        cluster.GetProperty("leader").GetProperty("name").GetString().Should().Be("m2");
        cluster.GetProperty("failure_tolerance").GetInt32().Should().Be(0);
        cluster.GetProperty("split_brain").GetProperty("verdict").GetString().Should().Be("stale_leader");
        stalled.GetProperty("state").GetString().Should().Be("write_stalled");
        stalled.GetProperty("operations").GetProperty("put").GetProperty("reason").GetString().Should().Be("timeout");
        stalled.GetProperty("operations").GetProperty("put").GetProperty("duration_seconds").GetDouble().Should().Be(5);
        stalled.GetProperty("operations").GetProperty("status").GetProperty("reason").ValueKind.Should().Be(JsonValueKind.Null);
        cluster.GetProperty("findings")[0].GetProperty("level").GetString().Should().Be("critical");
    }

    [Fact]
    public void It_says_since_when()
    {
        var incident = new OpenIncidentDocument("i", Reported.Now, 7, "m1 hangs");
        using var json = JsonDocument.Parse(new StatusDocument([Diagnosis.Of(Reported.HungLeader())], _ => incident).ToString());

        var told = json.RootElement.GetProperty("clusters")[0].GetProperty("incident");

        told.GetProperty("began").GetDateTimeOffset().Should().Be(Reported.Now);
        told.GetProperty("sentence").GetString().Should().Be("m1 hangs");
    }

    /// <summary>
    /// Each case lists the exporter's clusters as name, ID and endpoint. The local cluster is named prod and has ID c and endpoints m1 to
    /// m3.
    /// </summary>
    [Theory]
    [InlineData("other c x", "other", "the ID matches")]
    [InlineData("other - m1:2379", "other", "the exporter has no ID for the cluster, but an endpoint matches")]
    [InlineData("prod d m1:2379", null, "the ID differs, and names and addresses are not unique")]
    [InlineData("prod - x", null, "a matching name is not enough")]
    [InlineData("a c x, b c m2:2379", "b", "the endpoint distinguishes clusters with the same ID")]
    [InlineData("a c x, prod c y", "prod", "the name distinguishes clusters with the same ID")]
    [InlineData("a c x, b c y", null, "the match is ambiguous")]
    public void A_cluster_is_found_again_in_what_an_exporter_tells(string watched, string? found, string because)
    {
        var report = Reported.Healthy();
        report = report with { View = report.View with { MainClusterId = 0xc } };
        var json = new StatusDocument([Diagnosis.Of(report)], _ => null).ToString();
        var cluster = JsonSerializer.Deserialize(json, StatusJsonContext.Default.ToldStatus)!.Clusters[0];
        var told = new ToldStatus(
        [
            .. watched.Split(", ").Select(text => text.Split(' ')).Select(parts => cluster with
            {
                Name = parts[0],
                ClusterId = parts[1] == "-" ? null : new EtcdId(Convert.ToUInt64(parts[1], 16)),
                Endpoints = [cluster.Endpoints[0] with { Endpoint = parts[2] }],
            }),
        ]);

        told.Of(report)?.Name.Should().Be(found, because);
        (told.Of(report) is null).Should().Be(found is null, because);
    }

    [Theory]
    [InlineData(null, "etcd-probe-exporter runbook EtcdEndpointWriteStalled")]
    [InlineData(
        "https://mon.example/probe/", "https://mon.example/probe/runbooks/EtcdEndpointWriteStalled?cluster=prod&endpoint=m1%3A2379")]
    public void Runbooks_are_linked_where_they_can_be_had(string? exporter, string expected)
    {
        using var json = JsonDocument.Parse(
            new StatusDocument([Diagnosis.Of(Reported.HungLeader())], _ => null, exporter is null ? null : new Uri(exporter)).ToString());

        json.RootElement.GetProperty("clusters")[0].GetProperty("findings")[0].GetProperty("runbook_url").GetString().Should().Be(expected);
    }

    [Fact]
    public void Ids_are_hexadecimal_text_and_are_read_again()
    {
        var id = JsonSerializer.SerializeToUtf8Bytes(Reported.HungLeader().View.MainClusterId is { } known ? new EtcdId(known) : default);

        JsonSerializer.Deserialize<EtcdId>(id).ToString().Should().Be(JsonDocument.Parse(id).RootElement.GetString());
        FluentActions.Invoking(() => JsonSerializer.Deserialize<EtcdId>("\"0x1\"")).Should().Throw<JsonException>();
    }
}
