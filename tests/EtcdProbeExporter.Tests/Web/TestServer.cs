using System.Net;
using EtcdProbeExporter.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;

namespace EtcdProbeExporter.Tests.Web;

/// <summary>Runs a real Kestrel server on a free port.</summary>
internal sealed class TestServer : IAsyncDisposable
{
    private readonly WebApplication _app;

    private TestServer(WebApplication app)
    {
        _app = app;
        var listening = app.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!;
        Addresses = [.. listening.Addresses.Select(address => new Uri(address))];
        Client = new HttpClient { BaseAddress = Address };
    }

    public IReadOnlyList<Uri> Addresses { get; }

    public Uri Address => Addresses[0];

    public HttpClient Client { get; }

    public static Task<TestServer> StartAsync(RequestDelegate handle) => StartAsync(app => app.Run(handle));

    /// <summary>Starts a server with the services that the exporter's routes require.</summary>
    /// <param name="map">Registers the middleware and routes.</param>
    /// <param name="listen">Configures the listeners. If null, the server listens on loopback without TLS.</param>
    public static async Task<TestServer> StartAsync(Action<WebApplication> map, Action<KestrelServerOptions>? listen = null)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(listen ?? (kestrel => kestrel.Listen(IPAddress.Loopback, 0)));
        builder.Services.AddEtcdProbeCore();
        var app = builder.Build();
        map(app);
        await app.StartAsync();
        return new TestServer(app);
    }

    public ValueTask DisposeAsync()
    {
        Client.Dispose();
        return _app.DisposeAsync();
    }
}
