namespace Admin.Api.Dashboard.Viewers;

internal static class Viewer
{
    /// <summary>In the cookie, this claim contains the key of the session. In the user of a request, it contains the ID of the session.</summary>
    internal const string SessionClaimType = "session";

    internal static string Session(this ClaimsPrincipal user) => user.FindFirstValue(SessionClaimType) ?? "";

    internal static string Name(this ClaimsPrincipal user) => user.Identity?.Name is { Length: > 0 } name ? name : "dashboard";

    /// <summary>Returns the name for the header; the user name if the user has no other.</summary>
    internal static string DisplayName(this ClaimsPrincipal user) =>
        user.FindFirstValue(ClaimTypes.GivenName) is { } name && !string.IsNullOrWhiteSpace(name) ? name : user.Name();

    internal static int Id(this ClaimsPrincipal user) =>
        int.Parse(user.FindFirstValue(ClaimTypes.NameIdentifier) ?? "0", CultureInfo.InvariantCulture);

    /// <summary>Returns the rights of a signed-in user, which can be compared with those of other users.</summary>
    internal static UserRights Rights(this ClaimsPrincipal user) =>
        new(user.IsSuperuser(), Permissions.All.Select(permission => permission.Name).Where(user.Can).ToHashSet(StringComparer.Ordinal));

    extension(HttpContext context)
    {
        /// <summary>The signed-in user as the caller of an operation.</summary>
        internal Actor Actor => new(context.User.Id(), context.User.Name(), ClientAddress.From(context), context.User.Rights());
    }

    extension(PageModel page)
    {
        internal Actor Actor => page.HttpContext.Actor;
    }
}
