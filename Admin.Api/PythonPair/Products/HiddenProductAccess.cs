namespace Admin.Api.PythonPair.Products;

/// <summary>Implements <see cref="ApiOptions.HiddenProductsNeedToken"/>: for clients without a token, hidden products don't exist.</summary>
internal static class HiddenProductAccess
{
    internal static bool NeedsToken(IServiceProvider services) => ApiOptions.From(services).HiddenProductsNeedToken == true;

    internal static bool IsGranted(HttpContext context) =>
        !NeedsToken(context.RequestServices) || TokenPolicy.HasScope(context.User, Scopes.ReadProducts);

    /// <summary>Checks the optional token of a route that reads products, if hidden products need one.</summary>
    internal static RouteHandlerBuilder AcceptReadToken(this RouteHandlerBuilder route, IServiceProvider services) =>
        NeedsToken(services)
            ? route
                .RequireToken(isOptional: _ => true, variesByToken: true)
                .WithDescription("Only clients with a token get hidden products.")
                .Produces<DetailBody>(StatusCodes.Status401Unauthorized)
                .Produces<DetailBody>(StatusCodes.Status403Forbidden)
            : route;
}
