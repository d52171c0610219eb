using System.Collections.Concurrent;
using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace ProductPlatform.SystemTests.Pictures;

/// <summary>An S3-compatible server on this machine. It has only the requests that the picture storage sends.</summary>
internal sealed class BucketServer : IAsyncDisposable
{
    private readonly WebApplication _app;

    private BucketServer(WebApplication app) => _app = app;

    internal ConcurrentDictionary<string, byte[]> Objects { get; } = new();

    /// <summary>Replaces the responses of the server while it is set.</summary>
    internal RequestDelegate? Fault { get; set; }

    /// <summary>A larger object is refused as a full storage refuses it.</summary>
    internal int MaxObjectBytes { get; set; } = int.MaxValue;

    internal string Address => _app.Urls.Single();

    /// <param name="address">The address on which it listens, instead of the loopback address.</param>
    internal static async Task<BucketServer> StartAsync(IPAddress? address = null)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(address ?? IPAddress.Loopback, 0));
        var server = new BucketServer(builder.Build());
        server._app.Run(server.HandleAsync);
        await server._app.StartAsync();
        return server;
    }

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    private async Task HandleAsync(HttpContext context)
    {
        var (request, response) = (context.Request, context.Response);
        var key = request.Path.Value!;
        if (!request.Headers.Authorization.ToString().StartsWith("AWS4-HMAC-SHA256 Credential=key/", StringComparison.Ordinal))
        {
            await RefuseAsync(response, StatusCodes.Status403Forbidden, "InvalidAccessKeyId");
        }
        else if (Fault is { } fault)
        {
            await fault(context);
        }
        else if (request.ContentLength > MaxObjectBytes)
        {
            await RefuseAsync(response, StatusCodes.Status400BadRequest, "QuotaExceeded");
        }
        else if (HttpMethods.IsPut(request.Method))
        {
            using var content = new MemoryStream();
            await request.Body.CopyToAsync(content);
            Objects[key] = content.ToArray();
            response.Headers.ETag = "\"0\"";
        }
        else if (HttpMethods.IsDelete(request.Method))
        {
            Objects.TryRemove(key, out _);
            response.StatusCode = StatusCodes.Status204NoContent;
        }
        else if (!Objects.TryGetValue(key, out var found))
        {
            await RefuseAsync(response, StatusCodes.Status404NotFound, "NoSuchKey");
        }
        else
        {
            response.ContentLength = found.Length;
            if (HttpMethods.IsGet(request.Method))
                await response.Body.WriteAsync(found);
        }
    }

    internal static Task RefuseAsync(HttpResponse response, int status, string code)
    {
        (response.StatusCode, response.ContentType) = (status, "application/xml");
        return HttpMethods.IsHead(response.HttpContext.Request.Method)
            ? Task.CompletedTask
            : response.WriteAsync($"<Error><Code>{code}</Code><Message>{code}</Message></Error>");
    }
}
