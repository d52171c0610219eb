namespace Admin.Api.PythonPair.Products;

/// <summary>For a client without the right to read them, hidden products don't exist.</summary>
internal static class HiddenProductAccess
{
    internal static bool IsGranted(HttpContext context) =>
        TokenPolicy.HasScope(context.User, Scopes.ReadProducts)
        || AnonymousAccess.From(context.RequestServices).Allows(context, AnonymousRight.Everything);

    /// <summary>Checks the optional token of a route that reads products.</summary>
    internal static RouteHandlerBuilder AcceptReadToken(this RouteHandlerBuilder route) =>
        route
            .RequireToken(unless: AnonymousRight.ReadVisible)
            .WithDescription("Outside Development, only clients with a token get hidden products.")
            .Produces<DetailBody>(StatusCodes.Status401Unauthorized)
            .Produces<DetailBody>(StatusCodes.Status403Forbidden);
}
