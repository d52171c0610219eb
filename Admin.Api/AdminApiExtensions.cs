using Admin.Api.OpenApi;
using Admin.Api.V2;
using Admin.Application;
using Admin.Application.Pictures.Downloads;
using Admin.Data.Consistency;
using ProductPlatform.Processes;

namespace Admin.Api;

/// <summary>The groups of services, middleware and routes in <c>Program.cs</c>.</summary>
internal static class AdminApiExtensions
{
    private const string ServiceName = "admin";

    internal static void AddHostAndData(this WebApplicationBuilder builder)
    {
        builder.AddServiceDefaults(ServiceName);
        builder.AddProcessServices();
        builder.AddWebDefaults();
        builder.AddAdminData();
        builder.AddUsers();
        builder.AddAdminPublishing();
        builder.AddConsistencyHealth();
        builder.AddProductSearch();
        builder.AddCatalogueOperations();
        builder.AddHttpDefaults();
        builder.AddWarmUp();
    }

    internal static void AddPicturesAndApi(this WebApplicationBuilder builder)
    {
        builder.AddPictures();
        builder.AddPictureDownloads();
        builder.AddApiV2();
        builder.AddApiDescription();
        builder.AddApiAccess();
    }

    /// <summary>Adds the middleware that every request passes.</summary>
    internal static void UseProxiesAndHeaders(this WebApplication app)
    {
        app.UseInnerRequests();
        app.UseProxies();
        app.UseRepeatedSlashes("/api");
        app.UseSecurityHeaders();
    }

    /// <summary>Serves the cached lists, which need the endpoint but none of the later middleware.</summary>
    internal static void UseCachedResponses(this WebApplication app)
    {
        app.UseRouting();
        app.UseCachedLists();
    }

    /// <summary>Identifies the user, negotiates the format and serves pictures. Call it after the error handlers.</summary>
    internal static void UseAuthenticationAndContent(this WebApplication app)
    {
        app.UseAuthentication();

        // An error page executes the request again with another path, which needs routing again. Other requests keep their endpoint.
        app.UseRouting();
        app.UseHttpDefaults();
        app.UseNegotiation();
        app.UsePictures();
    }

    /// <summary>Checks limits and permissions before the request is read.</summary>
    internal static void UseLimitsAndPermissions(this WebApplication app)
    {
        app.UseRateLimiter();
        app.UseAuthorization();
        app.UseApiV2();
    }

    internal static void MapStatusAndDescription(this WebApplication app)
    {
        app.MapServiceStatus("/api/health", ServiceName);
        app.MapApiDescription("Admin API", credentials: TokenHandler.Bearer);
    }
}
