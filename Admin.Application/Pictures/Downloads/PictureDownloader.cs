using System.Net;
using ProductPlatform.Processes.Outbound;

namespace Admin.Application.Pictures.Downloads;

/// <summary>Downloads pictures from addresses that users supply.</summary>
internal sealed class PictureDownloader : IDisposable
{
    private const int MaxRedirects = 5;

    private readonly DownloadOptions _options;
    private readonly HttpClient _http;

    public PictureDownloader(IOptions<DownloadOptions> options)
    {
        _options = options.Value;
        _http = _options.CreateClient();
        _http.DefaultRequestHeaders.Accept.ParseAdd("image/jpeg, image/png, image/webp, image/*;q=0.8");
    }

    /// <exception cref="DownloadException">The download has failed.</exception>
    /// <exception cref="PictureException">The file is larger than an upload can be.</exception>
    internal async Task DownloadAsync(Uri address, Stream target, CancellationToken cancellationToken)
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        deadline.CancelAfter(_options.Timeout);
        try
        {
            using var response = await FollowAsync(address, deadline.Token);
            await ReadAsync(response, target, deadline.Token);
        }
        catch (OperationCanceledException exception) when (!cancellationToken.IsCancellationRequested)
        {
            throw new DownloadException(DownloadFault.TimedOut, exception);
        }
        catch (Exception exception) when (exception is HttpRequestException or IOException)
        {
            throw new DownloadException(
                exception.InnerException is HostNotAllowedException ? DownloadFault.NotPublic : DownloadFault.Unreachable,
                exception
            );
        }
    }

    public void Dispose() => _http.Dispose();

    private static async Task ReadAsync(HttpResponseMessage response, Stream target, CancellationToken cancellationToken)
    {
        if (response.StatusCode != HttpStatusCode.OK)
        {
            throw new DownloadException(
                response.StatusCode switch
                {
                    HttpStatusCode.NotFound or HttpStatusCode.Gone => DownloadFault.Missing,
                    HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden => DownloadFault.Refused,
                    _ => DownloadFault.HostFailed,
                }
            );
        }

        PictureLimits.CheckAnyFormat(response.Content.Headers.ContentLength ?? 0);
        await using var body = await response.Content.ReadAsStreamAsync(cancellationToken);
        var buffer = new byte[64 * 1024];
        while (await body.ReadAsync(buffer, cancellationToken) is > 0 and var count)
        {
            PictureLimits.CheckAnyFormat(target.Position + count);
            await target.WriteAsync(buffer.AsMemory(0, count), cancellationToken);
        }
    }

    private async Task<HttpResponseMessage> FollowAsync(Uri address, CancellationToken cancellationToken)
    {
        for (var redirects = 0; redirects <= MaxRedirects && address.Scheme is "http" or "https"; redirects++)
        {
            var response = await _http.GetAsync(address, HttpCompletionOption.ResponseHeadersRead, cancellationToken);
            if ((int)response.StatusCode is not (301 or 302 or 303 or 307 or 308) || response.Headers.Location is not { } location)
                return response;

            response.Dispose();
            if (!Uri.TryCreate(address, location, out var next))
                break;

            address = next;
        }

        throw new DownloadException(DownloadFault.BadRedirect);
    }
}
