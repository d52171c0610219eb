namespace Admin.Api.Http;

internal static class SecurityHeaders
{
    /// <summary>The policy for dashboard pages. Product pictures can have any origin.</summary>
    private const string PagePolicy =
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' http: https:; font-src 'self'; "
        + "connect-src 'self'; manifest-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

    /// <summary>The policy for data. Nothing in the response can run or load other content, even if a browser displays it.</summary>
    private const string DataPolicy =
        "default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; sandbox";

    /// <summary>The policy for the API reference, a page of a library with inline scripts that exists only in Development.</summary>
    private const string DescriptionPolicy =
        "default-src 'self'; script-src 'self' 'unsafe-inline'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; "
        + "font-src 'self' data:; base-uri 'none'; frame-ancestors 'none'";

    internal static void UseSecurityHeaders(this WebApplication app)
    {
        app.UseStrictTransport();
        app.Use(
            (context, next) =>
            {
                context.Response.OnStarting(static state => SetAsync((HttpContext)state), context);
                return next(context);
            }
        );
    }

    /// <summary>Adds a directive to the content security policy of this page.</summary>
    internal static void Allow(HttpContext context, string directive) => context.Items[typeof(SecurityHeaders)] = "; " + directive;

    private static Task SetAsync(HttpContext context)
    {
        var headers = context.Response.Headers;
        var path = context.Request.Path;
        var isPage = path.StartsWithSegments("/admin");
        headers.ContentSecurityPolicy =
            isPage ? ImportMap.Allow(context, PagePolicy) + context.Items[typeof(SecurityHeaders)]
            : path.StartsWithSegments("/scalar") ? DescriptionPolicy
            : DataPolicy;
        headers.XContentTypeOptions = "nosniff";
        headers.XFrameOptions = "DENY";
        headers["Referrer-Policy"] = "same-origin";
        headers["Permissions-Policy"] = "camera=(), geolocation=(), microphone=(), payment=(), usb=()";
        if (isPage)
        {
            headers["Cross-Origin-Opener-Policy"] = "same-origin";
            headers["Cross-Origin-Resource-Policy"] = "same-origin";
        }

        return Task.CompletedTask;
    }
}
