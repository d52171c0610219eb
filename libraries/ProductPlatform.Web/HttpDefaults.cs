using System.Text.Json.Serialization;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Net.Http.Headers;
using ProductPlatform.Web.Proxies;

namespace ProductPlatform.Web;

/// <summary>HTTP settings that both APIs share: server limits, proxies, cache headers, CORS and OPTIONS requests.</summary>
public static class HttpDefaults
{
    private const long MaxBodyBytes = 16 * 1024 * 1024;

    /// <summary>Configures the server limits, the proxies (<c>Proxy</c>) and the CORS policy (<c>Cors:Origins</c>).</summary>
    /// <param name="isShop">Whether <c>Storefront:Address</c> is the address of this service.</param>
    /// <exception cref="ConfigurationException">One of these settings is invalid.</exception>
    public static void AddHttpDefaults(this WebApplicationBuilder builder, bool isShop = false)
    {
        builder.WebHost.ConfigureKestrel(kestrel =>
        {
            kestrel.AddServerHeader = false;
            // Higher than the limit of any route, so that a client gets the 413 response of the route and not a connection reset.
            kestrel.Limits.MaxRequestBodySize = MaxBodyBytes;
            kestrel.Limits.MaxRequestHeadersTotalSize = 32 * 1024;
            kestrel.Limits.RequestHeadersTimeout = TimeSpan.FromSeconds(15);
            // Mobile connections can pause for many seconds. The default closes them after 5 seconds.
            kestrel.Limits.MinRequestBodyDataRate = new MinDataRate(bytesPerSecond: 100, gracePeriod: TimeSpan.FromSeconds(30));
        });
        // A program that is built but not published has its styles and scripts in the project's folders. By default, the framework looks
        // there only in Development. The call has no effect on a published program.
        if (!builder.Environment.IsDevelopment())
            builder.WebHost.UseStaticWebAssets();
        // In Development, the framework would add a fallback route for GET requests to any path. A route without GET would then return 404
        // instead of 405, and an unknown path 405 instead of 404.
        builder.Configuration["DisableStaticAssetNotFoundRuntimeFallback"] = "true";
        // With the web defaults of the serializer, the OpenAPI document would describe every number as "integer or string".
        builder.Services.ConfigureHttpJsonOptions(json => json.SerializerOptions.NumberHandling = JsonNumberHandling.Strict);
        builder.Services.AddHsts(hsts => hsts.MaxAge = TimeSpan.FromDays(365));
        // It must precede the host's filter for AllowedHosts, which responds without calling the next middleware.
        builder.Services.Insert(0, ServiceDescriptor.Singleton<IStartupFilter, CacheRules>());
        builder.Services.AddSingleton<InnerRequests>();
        builder.AddInheritedSocket();
        builder.AddProxies(isShop);
        builder.AddCrossOriginAccess();
    }

    /// <inheritdoc cref="InnerRequests.Capture"/>
    public static void UseInnerRequests(this WebApplication app) => app.Use(app.Services.GetRequiredService<InnerRequests>().Capture);

    public static void UseStrictTransport(this WebApplication app)
    {
        if (!app.Environment.IsDevelopment())
            app.UseHsts();
    }

    public static void UseHttpDefaults(this WebApplication app)
    {
        app.Use((context, next) => AbandonedReads.DelayCancellationAsync(context, next, TimeProvider.System));
        app.Use(HandleOptionsAsync);
        app.UseCrossOriginAccess();
    }

    /// <summary>Maps a route for GET and HEAD requests. The framework's <c>MapGet</c> rejects HEAD.</summary>
    public static RouteHandlerBuilder MapGetAndHead(this IEndpointRouteBuilder app, string pattern, Delegate handler) =>
        app.MapMethods(pattern, [HttpMethods.Get, HttpMethods.Head], handler);

    private static async Task HandleOptionsAsync(HttpContext context, RequestDelegate next)
    {
        context.Response.OnStarting(() =>
        {
            context.Response.Headers.XContentTypeOptions = "nosniff";
            MakeRedirectRelative(context.Response);
            return Task.CompletedTask;
        });
        await next(context);
        if (context.Response.StatusCode != StatusCodes.Status405MethodNotAllowed || context.Response.HasStarted)
            return;

        // Routing has set the Allow header to the methods of the resource, which is also the response to OPTIONS.
        context.Response.Headers.Allow = $"{context.Response.Headers.Allow}, {HttpMethods.Options}";
        if (HttpMethods.IsOptions(context.Request.Method))
        {
            context.Response.StatusCode = StatusCodes.Status200OK;
            context.Response.ContentLength = 0;
        }
    }

    /// <summary>Removes the host from redirects to this service. Clients can forge it, and proxies can change it.</summary>
    private static void MakeRedirectRelative(HttpResponse response)
    {
        var request = response.HttpContext.Request;
        var origin = $"{request.Scheme}://{request.Host}";
        // A path that starts with two slashes would refer to another host.
        if (
            response.Headers.Location is [{ } location]
            && location.StartsWith(origin + "/", StringComparison.OrdinalIgnoreCase)
            && location[origin.Length..] is not ['/', '/', ..] and var path
        )
        {
            response.Headers.Location = path;
        }
    }

    /// <summary>Adds a request header to the Vary header, on which the response depends.</summary>
    public static void AddVary(this HttpResponse response, string name)
    {
        if (!response.Headers.GetCommaSeparatedValues(HeaderNames.Vary).Contains(name, StringComparer.OrdinalIgnoreCase))
            response.Headers.Append(HeaderNames.Vary, name);
    }
}
