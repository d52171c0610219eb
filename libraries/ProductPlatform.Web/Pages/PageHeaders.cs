namespace ProductPlatform.Web.Pages;

public static class PageHeaders
{
    private const string ContentSecurityPolicy =
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' http: https:; connect-src 'self'; "
        + "form-action 'self'; base-uri 'none'";

    /// <summary>Lets any site show this page in a frame. Use it only for a page on which a click changes nothing.</summary>
    public static void AllowFrames(HttpResponse response)
    {
        response.Headers.ContentSecurityPolicy = ContentSecurityPolicy;
        response.Headers.XFrameOptions = default;
    }

    /// <summary>Sets no opener policy, because a tab that a sandboxed frame has opened refuses a page with one.</summary>
    public static void Set(HttpResponse response)
    {
        response.Headers.ContentSecurityPolicy = ContentSecurityPolicy + "; frame-ancestors 'none'";
        response.Headers.XContentTypeOptions = "nosniff";
        response.Headers.XFrameOptions = "DENY";
        response.Headers["Referrer-Policy"] = "same-origin";
        response.Headers["Permissions-Policy"] = "camera=(), geolocation=(), microphone=(), payment=()";
    }
}
