using EtcdProbeExporter.Etcd.Connection;

namespace EtcdProbeExporter.Tests.Etcd.Connection;

public sealed class CallExceptionsTests
{
    [Fact]
    public void A_defect_of_ours_is_not_told_as_the_peers_protocol()
    {
        var act = () => CallExceptions.ToFailure(new InvalidOperationException("bug"), answer: null, connection: null);

        act.Should().Throw<InvalidOperationException>().WithMessage("bug");
    }

    [Fact]
    public void What_a_torn_down_connection_throws_is_a_lost_connection()
    {
        Exception[] thrown = [new IOException("a"), new HttpRequestException("b", new IOException("c")), new ObjectDisposedException("d")];
        foreach (var exception in thrown)
        {
            CallExceptions.ToFailure(exception, answer: null, connection: null).Kind.Should().Be(GrpcFailureKind.ConnectionLost);
        }
    }

    [Theory]
    [InlineData("HPackDecodingException")]
    [InlineData("HuffmanDecodingException")]
    public void Headers_that_cannot_be_decoded_are_the_peers_protocol_in_whichever_call_they_are_noticed(string type)
    {
        var thrown = (Exception)Activator.CreateInstance(
            typeof(HttpClient).Assembly.GetType("System.Net.Http.HPack." + type, throwOnError: true)!, "incomplete")!;

        CallExceptions.ToFailure(thrown, answer: null, new ConnectionTrace(secured: false, dialedAt: 0))
            .Kind.Should().Be(GrpcFailureKind.Protocol);
    }
}
