using System.Net;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace ProductPlatform.Fixtures.Hosts;

/// <summary>Starts applications on free ports.</summary>
internal static class FreePort
{
    /// <summary>Starts the application with Kestrel on a free loopback port, which <c>ClientOptions.BaseAddress</c> contains.</summary>
    /// <remarks>
    /// Don't use <c>UseKestrel(0)</c>. It sets the address after the host is built, and by then the application's thread may have started
    /// the server ("Addresses cannot be modified after the server has started").
    /// </remarks>
    internal static void StartOnFreePort<TMarker>(this WebApplicationFactory<TMarker> app, X509Certificate2? certificate = null)
        where TMarker : class
    {
        app.UseKestrel((KestrelServerOptions options) => options.Listen(IPAddress.Loopback, 0, listen =>
                {
                    if (certificate is not null)
                        listen.UseHttps(certificate);
                }));
        app.StartServer();
    }
}
