namespace Admin.Api.Dashboard.SignIn;

/// <summary>Connects a browser with its sign-in that waits for a code. The cookie grants no access.</summary>
internal sealed class CodePrompt(PendingSignIns signIns)
{
    internal const string Cookie = "sign-in";

    private const string Page = SessionCookie.LoginPath + "/code";

    /// <summary>Starts a sign-in for a user with a second factor, and returns the URL of the page that asks for the code.</summary>
    internal async Task<string> StartAsync(HttpContext context, User user, string destination, bool connectsProvider = false)
    {
        var key = await signIns.StartAsync(user, connectsProvider, context.RequestAborted);
        context.Response.Cookies.Append(Cookie, key, new CookieOptions { HttpOnly = true, SameSite = SameSiteMode.Lax });
        return destination == Addresses.Root ? Page : Page + QueryString.Create("next", destination);
    }

    /// <summary>Returns the sign-in of this browser with its user; null if there is none or if it has ended.</summary>
    internal async Task<PendingSignIn?> FindAsync(HttpContext context) =>
        context.Request.Cookies[Cookie] is { Length: > 0 } key ? await signIns.FindAsync(key, context.RequestAborted) : null;

    internal static void Clear(HttpContext context) => context.Response.Cookies.Delete(Cookie);
}
