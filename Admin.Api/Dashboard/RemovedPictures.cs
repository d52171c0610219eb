using Admin.Api.Dashboard.SignIn;
using Microsoft.AspNetCore.Authentication;
using ProductPlatform.Catalogue;
using PictureFiles = ProductPlatform.Web.Images.Pictures;

namespace Admin.Api.Dashboard;

/// <summary>Serves pictures that aren't public to staff and to clients with a token. The history, drafts and forms show them.</summary>
internal static class RemovedPictures
{
    private const string SessionPath = Addresses.Root + PictureName.Path;

    /// <summary>Call it after the middleware that serves the public pictures.</summary>
    internal static void UseRemovedPictures(this WebApplication app) =>
        app.Use(
            async (context, next) =>
            {
                if (PictureFiles.FindFile(context.Request) is not { } file)
                {
                    await next(context);
                }
                else if (IsFromDashboard(context.Request))
                {
                    // Browsers send the session's cookie only to the paths of the dashboard.
                    context.Response.Redirect($"{context.Request.PathBase}{SessionPath}/{file}");
                }
                else if (!await HasTokenAsync(context) || !await PictureFiles.TryServePrivateAsync(context, file))
                {
                    await next(context);
                }
            }
        );

    internal static RouteHandlerBuilder MapRemovedPictures(this IEndpointRouteBuilder app) =>
        app.MapGetAndHead(SessionPath + "/{file}", ServeAsync).ExcludeFromDescription();

    [BackgroundRequest]
    private static async Task<IResult> ServeAsync(HttpContext context, string file) =>
        await PictureFiles.TryServePrivateAsync(context, file) ? Results.Empty : Results.NotFound();

    /// <summary>Browsers send the first header only over HTTPS and to localhost. A proxy's referrer policy can remove the second one.</summary>
    private static bool IsFromDashboard(HttpRequest request) =>
        request.Headers["Sec-Fetch-Site"] == "same-origin"
        || (
            request.GetTypedHeaders().Referer is { IsAbsoluteUri: true } page
            && page.Host.Equals(request.Host.Host, StringComparison.OrdinalIgnoreCase)
            && page.AbsolutePath.StartsWith(request.PathBase + Addresses.Root, StringComparison.Ordinal)
        );

    private static async Task<bool> HasTokenAsync(HttpContext context) =>
        await context.AuthenticateAsync(TokenHandler.Bearer) is { Principal: { } client }
        && TokenPolicy.HasScope(client, Scopes.ReadProducts);
}
