using EtcdProbeExporter.Etcd.Connection;

namespace EtcdProbeExporter.Tests.Etcd.Connection;

public sealed class CallExceptionClassifierTests
{
    [Fact]
    public void Unexpected_exception_is_rethrown_instead_of_classified_as_a_protocol_failure()
    {
        var act = () => CallExceptionClassifier.ToFailure(new InvalidOperationException("bug"), response: null, connection: null);

        act.Should().Throw<InvalidOperationException>().WithMessage("bug");
    }

    [Fact]
    public void Exceptions_from_a_closed_connection_are_classified_as_connection_lost()
    {
        Exception[] thrown =
        [
            new IOException("a"), new HttpRequestException("b", new IOException("c")), new ObjectDisposedException("d"),
            new OverflowException("e"),
        ];
        foreach (var exception in thrown)
        {
            CallExceptionClassifier.ToFailure(exception, response: null, connection: null).Kind.Should().Be(GrpcFailureKind.ConnectionLost);
        }
    }

    [Fact]
    public void Response_that_ends_early_is_described_without_the_framework_error_code()
    {
        var thrown = new HttpRequestException("a", new HttpIOException(HttpRequestError.ResponseEnded, "The response ended prematurely."));

        CallExceptionClassifier.ToFailure(thrown, response: null, connection: null).Detail
            .Should().Be("the server closed the connection before it completed the response");
    }

    [Theory]
    [InlineData("HPackDecodingException")]
    [InlineData("HuffmanDecodingException")]
    public void Unwrapped_hpack_exception_is_classified_as_a_protocol_failure(string type)
    {
        var thrown = (Exception)Activator.CreateInstance(
            typeof(HttpClient).Assembly.GetType("System.Net.Http.HPack." + type, throwOnError: true)!, "incomplete")!;

        CallExceptionClassifier.ToFailure(thrown, response: null, new ConnectionTrace(usesTls: false, dialedAt: 0))
            .Kind.Should().Be(GrpcFailureKind.Protocol);
    }
}
