using System.Net;
using System.Net.Sockets;

namespace Admin.Api.Pictures.Copying;

/// <summary>
/// Downloads pictures from addresses that users supply. It checks each address at the moment of connecting, because a name can resolve
/// differently each time. It uses no proxy, which would connect in its place.
/// </summary>
internal sealed class PictureDownloader : IDisposable
{
    private const int MaxRedirects = 5;

    private readonly CopyOptions _options;
    private readonly HttpClient _http;

    public PictureDownloader(IOptions<CopyOptions> options)
    {
        _options = options.Value;
        _http = new HttpClient(
            new SocketsHttpHandler
            {
                ConnectCallback = ConnectAsync,
                ConnectTimeout = TimeSpan.FromSeconds(10),
                PooledConnectionLifetime = TimeSpan.FromMinutes(1),
                AllowAutoRedirect = false,
                UseProxy = false,
                UseCookies = false,
                ActivityHeadersPropagator = null,
            }
        );
        _http.DefaultRequestHeaders.UserAgent.ParseAdd("ProductPlatform");
        _http.DefaultRequestHeaders.Accept.ParseAdd("image/jpeg, image/png, image/webp, image/*;q=0.8");
    }

    /// <exception cref="CopyException">The download has failed.</exception>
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
            throw new CopyException(CopyFault.TimedOut, exception);
        }
        catch (Exception exception) when (exception is HttpRequestException or IOException)
        {
            throw exception.InnerException as CopyException ?? new CopyException(CopyFault.Unreachable, exception);
        }
    }

    public void Dispose() => _http.Dispose();

    private static async Task ReadAsync(HttpResponseMessage response, Stream target, CancellationToken cancellationToken)
    {
        if (response.StatusCode != HttpStatusCode.OK)
        {
            throw new CopyException(
                response.StatusCode switch
                {
                    HttpStatusCode.NotFound or HttpStatusCode.Gone => CopyFault.Missing,
                    HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden => CopyFault.Refused,
                    _ => CopyFault.HostFailed,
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

        throw new CopyException(CopyFault.BadRedirect);
    }

    private async ValueTask<Stream> ConnectAsync(SocketsHttpConnectionContext context, CancellationToken cancellationToken)
    {
        var host = context.DnsEndPoint.Host;
        var found = IPAddress.TryParse(host, out var literal) ? [literal] : await Dns.GetHostAddressesAsync(host, cancellationToken);
        var allowed = Array.FindAll(found, address => _options.Allows(host, address));
        if (allowed.Length == 0)
            throw new CopyException(CopyFault.NotPublic);

        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(allowed, context.DnsEndPoint.Port, cancellationToken);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}
