using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace ProductPlatform.SystemTests.Pictures;

/// <summary>Another site with pictures, on loopback.</summary>
internal sealed class PictureHost : IAsyncDisposable
{
    private readonly WebApplication _app;
    private int _downloads;

    private PictureHost()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        _app = builder.Build();
        _app.MapGet("/{seed:int}.png", Send);
        _app.MapGet("/held/{seed:int}.png", HoldAsync);
        _app.MapGet("/redirect", (string to) => Results.Redirect(to));
        _app.MapGet("/loop", () => Results.Redirect("/loop"));
        _app.MapGet("/page", () => Results.Content("<p>Not a picture</p>", "text/html"));
        _app.MapGet("/private", () => Results.StatusCode(StatusCodes.Status403Forbidden));
        _app.MapGet("/endless", SendEndlessAsync);
    }

    internal int Port => new Uri(_app.Urls.Single()).Port;

    internal int Downloads => _downloads;

    /// <summary>Completes when a request for a picture under <c>/held</c> has arrived.</summary>
    internal TaskCompletionSource Requested { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>The pictures under <c>/held</c> are sent when this completes.</summary>
    internal TaskCompletionSource Released { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

    internal static async Task<PictureHost> StartAsync()
    {
        var host = new PictureHost();
        await host._app.StartAsync();
        return host;
    }

    internal string GetAddress(string path, string host = "localhost") => $"http://{host}:{Port}/{path}";

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    private static async Task SendEndlessAsync(HttpResponse response, CancellationToken cancellationToken)
    {
        var block = new byte[1024 * 1024];
        while (!cancellationToken.IsCancellationRequested)
            await response.Body.WriteAsync(block, cancellationToken);
    }

    private IResult Send(int seed)
    {
        Interlocked.Increment(ref _downloads);
        return Results.Bytes(TestPictures.Png(30, 20, seed), "image/png");
    }

    private async Task<IResult> HoldAsync(int seed, CancellationToken cancellationToken)
    {
        Requested.TrySetResult();
        await Released.Task.WaitAsync(cancellationToken);
        return Send(seed);
    }
}
