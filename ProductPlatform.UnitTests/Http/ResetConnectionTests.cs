using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Http.Resilience;
using ProductPlatform.ServiceDefaults;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.UnitTests.Http;

/// <summary>Tests the HTTP clients of the services with a server that resets each connection before the client has used it.</summary>
public sealed class ResetConnectionTests : IDisposable
{
    private readonly TcpListener _server = new(IPAddress.Loopback, 0);
    private int _connections;

    [Fact]
    public async Task The_request_is_retried_and_then_fails_like_any_other()
    {
        _server.Start();
        var builder = Host.CreateApplicationBuilder(new HostApplicationBuilderSettings { DisableDefaults = true });
        builder.Configuration["OTEL_SDK_DISABLED"] = "true";
        builder.AddServiceDefaults("test");
        builder.Services.PostConfigureAll<HttpStandardResilienceOptions>(options =>
        {
            options.Retry.MaxRetryAttempts = 2;
            options.Retry.Delay = TimeSpan.Zero;
        });
        builder.Services.AddHttpClient("peer").UseSocketsHttpHandler((handler, _) => handler.ConnectCallback = ConnectAndResetAsync);
        using var host = builder.Build();
        using var http = host.Services.GetRequiredService<IHttpClientFactory>().CreateClient("peer");

        await Assert.ThrowsAsync<HttpRequestException>(() => http.GetAsync(new Uri($"http://{_server.LocalEndpoint}/")));

        Assert.Equal(3, _connections);
    }

    public void Dispose() => _server.Dispose();

    private async ValueTask<Stream> ConnectAndResetAsync(SocketsHttpConnectionContext context, CancellationToken cancellationToken)
    {
        Interlocked.Increment(ref _connections);
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(context.DnsEndPoint, cancellationToken);
        var stream = new NetworkStream(socket, ownsSocket: true);
        using (var accepted = await _server.AcceptSocketAsync(cancellationToken))
            accepted.LingerState = new LingerOption(enable: true, seconds: 0);

        // The socket becomes readable when the reset arrives.
        Assert.True(socket.Poll(Eventually.Timeout, SelectMode.SelectRead));
        return stream;
    }
}
