using Main.Api.Http;
using Main.Api.Likes;
using Main.Api.OpenApi;
using Main.Api.Storefront;
using Main.Api.Storefront.Branding;
using Main.Api.Storefront.Caching;
using Main.Api.StorefrontApi;
using Main.Api.Visits;
using ProductPlatform.Processes;

namespace Main.Api;

/// <summary>The groups of services, middleware and routes in <c>Program.cs</c>.</summary>
internal static class MainApiExtensions
{
    internal static void AddHostAndData(this WebApplicationBuilder builder)
    {
        builder.AddServiceDefaults("main");
        builder.AddProcessServices();
        builder.AddWebDefaults();
        builder.AddMainData();
        builder.AddMainPublishing();
        builder.AddMainKeys();
        builder.AddHttpDefaults(isShop: true);
    }

    internal static void AddLikesAndVisits(this WebApplicationBuilder builder)
    {
        builder.AddVisitorLikes();
        builder.AddLikeLimits();
        builder.AddVisits();
    }

    internal static void AddShopAndApi(this WebApplicationBuilder builder)
    {
        builder.AddApiDescription();
        builder.AddStorefrontApi();
        builder.AddStorefront();
        builder.AddPageCache();
    }

    /// <summary>Adds the middleware that every request passes.</summary>
    internal static void UseProxiesAndHeaders(this WebApplication app)
    {
        app.UseInnerRequests();
        app.UseProxies();
        app.UseRepeatedSlashes("/flask", redirect: true);
        app.UseStrictTransport();
    }

    /// <summary>Serves the cached lists and pages, which need the endpoint but none of the later middleware.</summary>
    internal static void UseCachedResponses(this WebApplication app)
    {
        app.UseRouting();
        app.UseCachedLists();
        app.UsePageCache();
    }

    /// <summary>Adds error responses, headers, pictures and cookies.</summary>
    internal static void UseErrorsAndContent(this WebApplication app)
    {
        app.UseApiErrors();
        app.UseHttpDefaults();
        app.UsePictures();
        app.UseStorefront();

        // An error page executes the request again with another path, which needs routing again. Other requests keep their endpoint.
        app.UseRouting();
    }

    /// <summary>Checks limits and permissions before the request is read.</summary>
    internal static void UseLimitsAndPermissions(this WebApplication app)
    {
        // Razor Pages needs these services. Without the calls, ASP.NET Core would execute the middleware first, for each request.
        app.UseAuthentication();
        app.UseAuthorization();

        app.UseRateLimiter();
        app.UseStorefrontApi();
    }

    internal static void MapApiAndDescription(this WebApplication app)
    {
        app.MapStorefrontApi();
        app.MapApiDescription("Main API", credentials: ApiKeys.Scheme);
    }

    internal static void MapShop(this WebApplication app)
    {
        app.MapLikeButton();
        app.MapHearts();
        app.MapVisits();
        app.MapSitemap();
        app.MapProductFeed();
        app.MapBrandFiles();
        app.MapStaticAssets();
        app.MapRazorPages().WithStaticAssets();
    }
}
