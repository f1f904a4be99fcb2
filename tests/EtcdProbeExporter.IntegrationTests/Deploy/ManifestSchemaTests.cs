namespace EtcdProbeExporter.IntegrationTests.Deploy;

public sealed class ManifestSchemaTests
{
    [Theory]
    [InlineData("ports: [{ port: 10379, targetPort: metrics }]", "")]
    [InlineData("ports: [{ port: 10379, targetPort: 10379 }]", "")]
    [InlineData("port: [{ port: 10379 }]", "v1/Service/spec/port is unknown")]
    [InlineData("ports: [{ port: '10379' }]", "v1/Service/spec/ports/0/port is \"10379\", not \"number\"")]
    [InlineData("ports: [{ name: metrics }]", "v1/Service/spec/ports/0/port is missing")]
    [InlineData("ports: { port: 10379 }", "v1/Service/spec/ports is {\"port\":10379}, not {\"[]\":\"#ServicePort\"}")]
    [InlineData("selector: { ready: true }", "v1/Service/spec/selector/ready is true, not \"string\"")]
    [InlineData("selector: ", "v1/Service/spec/selector is empty")]
    [InlineData("ports: [{ port: 1, protocol: HTTP }]", "v1/Service/spec/ports/0/protocol is \"HTTP\", not ['SCTP','TCP','UDP']")]
    public void Validation_reports_exactly_the_invalid_fields(string spec, string error) =>
        string.Join('\n', Validate($"apiVersion: v1\nkind: Service\nspec:\n  {spec}")).Should().Be(error);

    [Fact]
    public void Validation_reports_an_unknown_kind() =>
        Validate("apiVersion: v2\nkind: Service").Should().Equal("v2/Service is an unknown kind");

    private static IEnumerable<string> Validate(string yaml) => ManifestSchema.Validate(Yaml.ParseDocuments(yaml).Single());
}
