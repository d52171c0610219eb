using System.Net.Sockets;

namespace ProductPlatform.ServiceDefaults;

/// <summary>
/// Reports a connection that is reset directly after it was accepted like all other connection errors, so that the request is retried.
/// <see cref="SocketsHttpHandler"/> throws a plain <see cref="SocketException"/> in this case, for example while the other service stops.
/// </summary>
internal sealed class SocketErrorHandler : DelegatingHandler
{
    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        try
        {
            return await base.SendAsync(request, cancellationToken);
        }
        catch (SocketException exception)
        {
            throw new HttpRequestException(HttpRequestError.ConnectionError, exception.Message, exception);
        }
    }
}
