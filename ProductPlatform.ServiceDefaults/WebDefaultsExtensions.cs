using System.Text;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using ProductPlatform.ServiceDefaults.InternalApi;
using ProductPlatform.ServiceDefaults.Management;
using ProductPlatform.ServiceDefaults.Monitoring;

namespace ProductPlatform.ServiceDefaults;

/// <summary>Configures the web server of all processes, including the workers, which serve health checks and metrics.</summary>
public static class WebDefaultsExtensions
{
    private static readonly UTF8Encoding LenientUtf8 = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: false);

    /// <summary>Configures the encoding of headers, and the access to the management endpoints and the internal API.</summary>
    public static void AddWebDefaults(this IHostApplicationBuilder builder)
    {
        // Cookies of other applications on the same host can contain invalid UTF-8. Requests with them must not fail, and neither must
        // responses that contain values of request headers.
        builder.Services.Configure<KestrelServerOptions>(kestrel =>
            (kestrel.RequestHeaderEncodingSelector, kestrel.ResponseHeaderEncodingSelector) = (
                static _ => LenientUtf8,
                static _ => LenientUtf8
            )
        );
        builder.AddManagement();
        builder.AddInternal();
    }

    /// <summary>Maps <c>/alive</c>, <c>/health</c> and <c>/metrics</c>.</summary>
    /// <exception cref="OptionsValidationException">An option is invalid. The host would log the exception with its stack trace if it were
    /// thrown later.</exception>
    public static void MapDefaultEndpoints(this WebApplication app)
    {
        // Teams call this method as in the template of Aspire, so it stays synchronous. No request is running yet.
        app.Services.GetService<IAsyncStartupValidator>()?.ValidateAsync().GetAwaiter().GetResult();
        app.MapHealth();
        if (!app.Configuration.GetValue<bool>("OTEL_SDK_DISABLED"))
            app.MapMetrics().ForManagement();
    }
}
