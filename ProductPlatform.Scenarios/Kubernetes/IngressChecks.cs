using System.Net;
using System.Net.Http.Headers;
using System.Net.Sockets;
using Admin.Data.Audit;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.TestEnvironment;
using static ProductPlatform.Scenarios.Kubernetes.Installation;

namespace ProductPlatform.Scenarios.Kubernetes;

/// <summary>Checks what browsers and API clients get through Traefik.</summary>
/// <param name="check">Records a statement, and whether it holds.</param>
internal sealed class IngressChecks(Action<string, bool> check)
{
    private static readonly Uri[] Pages = [new(Dashboard, "/admin/login"), new(Shop, "/?q=mug")];

    /// <summary>Waits until Traefik has read the Ingress, its certificate and the addresses of the Pods.</summary>
    internal static async Task WaitForRoutesAsync()
    {
        using var http = new HttpClient();
        foreach (var api in (Uri[])[Dashboard, Shop])
            await Eventually.GetAsync(() => DescribeAsync(http.GetAsync(new Uri(api, "/ready"))), status => status == "200");
    }

    /// <summary>Uploads a photo for longer than Traefik's default limit of 60 seconds, and returns the status or the error.</summary>
    internal static async Task<string> UploadSlowlyAsync()
    {
        using var http = new HttpClient { Timeout = TimeSpan.FromMinutes(5) };
        using var photo = new SlowPhoto(await File.ReadAllBytesAsync(Owner.Upload));
        return await DescribeAsync(http.PostAsync(new Uri(Dashboard, "/api/pictures"), photo));
    }

    internal async Task RunAsync(Scenario scenario)
    {
        using var http = new HttpClient();
        using var behindBalancer = new HttpClient(new SocketsHttpHandler { ConnectCallback = ConnectToBalancerAsync });
        foreach (var page in Pages)
        {
            check($"plain HTTP leads to {page}", await OpenAsync(http, WithoutTls(page)) == page);
            check($"{page.Host} opens if TLS ends before Traefik", await OpenAsync(behindBalancer, page) is not null);
        }

        // Java's client, for example, accepts HTML and doesn't follow a redirect to HTTPS.
        Uri[] routes = [new(Dashboard, "/api/products"), new(Shop, "/flask/api/products"), new(Dashboard, "/ready"), new(Shop, "/ready")];
        foreach (var route in routes.Select(WithoutTls))
            check($"{route} answers without a redirect", await OpenAsync(http, route) == route);

        await CheckAddressesAsync(scenario);
    }

    private async Task CheckAddressesAsync(Scenario scenario)
    {
        const string forged = "203.0.113.9";
        string[] addresses = ["127.0.0.2", "127.0.0.3"];
        var node = (await Dns.GetHostAddressesAsync(Dashboard.Host))[0];
        foreach (var address in addresses)
        {
            using var visitor = new Visitor(new Uri($"https://{node}"), from: address);
            visitor.Http.DefaultRequestHeaders.Host = Dashboard.Host;
            visitor.Http.DefaultRequestHeaders.Add("X-Forwarded-For", forged);
            check($"the owner signs in from {address}", await visitor.SignInAsync("admin", TestPassword.Text) is not null);
        }

        await using var db = scenario.OpenAdmin();
        var recorded = await db.Set<AuditEntry>().Select(entry => entry.Address).Distinct().ToListAsync();
        check("the audit log has each visitor's own address", addresses.All(recorded.Contains));
        check("a forged X-Forwarded-For is ignored", !recorded.Contains(forged));
    }

    private static Uri WithoutTls(Uri address) => new($"http://{address.Host}{address.PathAndQuery}");

    /// <summary>Follows redirects like a browser. Returns the last address, or null after an error or a loop.</summary>
    private static async Task<Uri?> OpenAsync(HttpClient http, Uri address)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, address) { Headers = { { "Accept", "text/html, */*" } } };
        using var response = await http.SendAsync(request);
        return response.StatusCode == HttpStatusCode.OK ? request.RequestUri : null;
    }

    private static async Task<string> DescribeAsync(Task<HttpResponseMessage> request)
    {
        try
        {
            using var response = await request;
            return $"{(int)response.StatusCode}";
        }
        catch (HttpRequestException failure)
        {
            return failure.GetBaseException().Message;
        }
    }

    private static async ValueTask<Stream> ConnectToBalancerAsync(SocketsHttpConnectionContext context, CancellationToken cancellationToken)
    {
        var balancer = IPAddress.Parse(Environment.GetEnvironmentVariable("BALANCER")!);
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(balancer, context.DnsEndPoint.Port, cancellationToken);
        return new NetworkStream(socket, ownsSocket: true);
    }

    /// <summary>Sends a part of a photo each second, like a phone with a weak signal.</summary>
    private sealed class SlowPhoto : HttpContent
    {
        private const int Seconds = 75;

        private readonly byte[] _photo;

        internal SlowPhoto(byte[] photo)
        {
            _photo = photo;
            Headers.ContentType = new MediaTypeHeaderValue("image/webp");
        }

        protected override async Task SerializeToStreamAsync(Stream stream, TransportContext? context)
        {
            foreach (var part in _photo.Chunk(_photo.Length / Seconds))
            {
                await Task.Delay(TimeSpan.FromSeconds(1));
                await stream.WriteAsync(part);
                await stream.FlushAsync();
            }
        }

        protected override bool TryComputeLength(out long length)
        {
            length = _photo.Length;
            return true;
        }
    }
}
