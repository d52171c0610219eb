using Microsoft.AspNetCore.Cors.Infrastructure;
using Microsoft.Net.Http.Headers;
using ProductPlatform.Web.Proxies;

namespace ProductPlatform.Web;

/// <summary>The pages that may act for the person at the browser: those of this service, and those that <c>Cors:Origins</c> names.</summary>
public sealed class TrustedOrigins(string[] named)
{
    /// <summary>Whether a request comes from such a page, or from a program. The value <c>*</c> names no origin.</summary>
    public bool IncludeSender(HttpRequest request) =>
        (SameOrigin.IsSender(request) && !CanBeForeignName(request))
        || (request.Headers.Origin is [not "*" and var origin] && named.Contains(origin, StringComparer.OrdinalIgnoreCase));

    /// <summary>The owner of any name can let it point to this service. Only a certificate then proves that a page is the service's own.</summary>
    private static bool CanBeForeignName(HttpRequest request) =>
        request.Headers.Origin is [{ } origin]
        && !(Uri.TryCreate(origin, UriKind.Absolute, out var page) && (page.IsLoopback || page.Scheme == Uri.UriSchemeHttps));
}

/// <summary>The CORS policy of both APIs, from the setting <c>Cors:Origins</c>.</summary>
internal static class CrossOriginAccess
{
    private static readonly string[] ExposedHeaders = ["Retry-After", "Link", "ETag", "Location"];

    internal static void AddCrossOriginAccess(this WebApplicationBuilder builder)
    {
        var origins = ReadOrigins(builder.Configuration.GetSection("Cors:Origins"));
        builder.Services.AddSingleton(new TrustedOrigins(origins));
        builder.Services.AddCors(cors => cors.AddDefaultPolicy(policy => Allow(policy, origins)));
    }

    internal static void UseCrossOriginAccess(this WebApplication app)
    {
        // The dashboard uses cookies for authentication, so other origins must not access it.
        app.UseWhen(
            context => !context.Request.Path.StartsWithSegments("/admin"),
            api =>
            {
                api.Use(VaryByOriginAsync);
                api.UseCors();
            }
        );
    }

    /// <summary>Adds "Vary: Origin" to every response. The framework adds it only for allowed origins.</summary>
    private static Task VaryByOriginAsync(HttpContext context, RequestDelegate next)
    {
        context.Response.OnStarting(() =>
        {
            context.Response.AddVary(HeaderNames.Origin);
            return Task.CompletedTask;
        });
        return next(context);
    }

    private static string[] ReadOrigins(IConfigurationSection section)
    {
        var origins = section.ReadList();
        // Browsers send the origin "null" for local files and sandboxed pages.
        return origins.FirstOrDefault(origin => origin is not ("*" or "null") && !HttpOrigin.TryParseAny(origin, out _)) is { } wrong
            ? throw new ConfigurationException(
                $"{section.Path}: '{wrong}' is not an origin such as https://shop.example. Use * for any origin."
            )
            : [.. origins.Select(origin => origin.TrimEnd('/'))];
    }

    private static void Allow(CorsPolicyBuilder policy, string[] origins)
    {
        policy.AllowAnyHeader().AllowAnyMethod().WithExposedHeaders(ExposedHeaders).SetPreflightMaxAge(TimeSpan.FromMinutes(10));
        if (origins.Length == 0 || origins.Contains("*"))
            policy.AllowAnyOrigin();
        else
            policy.WithOrigins(origins);
    }
}
