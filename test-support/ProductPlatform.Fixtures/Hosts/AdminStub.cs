using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace ProductPlatform.Fixtures.Hosts;

/// <summary>A stub of Admin.Api. The test determines its response to /api/user.</summary>
public sealed class AdminStub
{
    private WebApplication? _app;
    private int _asked;
    private int _port;

    /// <summary>The response. The default is a user.</summary>
    public RequestDelegate Answer { get; set; } = User(1);

    /// <summary>The number of received requests.</summary>
    public int RequestCount => _asked;

    public Uri Address => new($"http://127.0.0.1:{_port}");

    public static RequestDelegate User(int id) => Text(HttpStatusCode.OK, $$"""{"id":{{id}}}""");

    public static RequestDelegate Text(HttpStatusCode status, string body) =>
        context =>
        {
            context.Response.StatusCode = (int)status;
            return body.Length == 0 ? Task.CompletedTask : context.Response.WriteAsync(body);
        };

    /// <summary>Starts the server, always on the same port.</summary>
    public async Task StartAsync()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls($"http://127.0.0.1:{_port}");
        _app = builder.Build();
        _app.MapGet("/api/user", context =>
        {
            Interlocked.Increment(ref _asked);
            return Answer(context);
        });
        await _app.StartAsync();
        _port = new Uri(Assert.Single(_app.Urls)).Port;
    }

    public async Task StopAsync()
    {
        if (_app is not null)
            await _app.DisposeAsync();
        _app = null;
    }
}
