using Main.Api.Http;
using Main.Api.Likes;
using Main.Api.Storefront.Branding;
using ProductPlatform.Database.Transactions;

namespace Main.Api.Storefront;

/// <summary>Adds the storefront, whose pages are at the root of Main.Api.</summary>
internal static class StorefrontExtensions
{
    internal static void AddStorefront(this WebApplicationBuilder builder)
    {
        builder
            .Services.AddRazorPages(pages =>
            {
                pages.RootDirectory = "/Storefront";
                // No page changes anything, and error pages must also be rendered for POST requests.
                pages.Conventions.ConfigureFilter(new IgnoreAntiforgeryTokenAttribute());
            })
            .RejectInvalidRequests();
        builder.Services.Configure<MvcOptions>(mvc =>
        {
            mvc.Filters.Add<IdentityFilter>();
            mvc.Filters.Add(new HeartCountFilter());
        });
        builder.Services.AddSingleton<PreviewSizes>();
        builder.Services.AddSingleton<RenderedPages>();
        builder.Services.AddFormCookies(HeartCookies.Message);
        builder.Services.AddSingleton<PageWarmUp>();
        builder.Services.AddHostedService(services => services.GetRequiredService<PageWarmUp>());
        builder.Services.AddSingleton<ReadyCondition>(services => services.GetRequiredService<PageWarmUp>().WaitAsync);
    }

    /// <summary>Adds cookies and headers for pages, and error pages for browsers.</summary>
    internal static void UseStorefront(this WebApplication app)
    {
        app.UseWhen(BrowserRequests.IsPage, pages => pages
                .UseOwnCookies(
                    HeartCookies.Service,
                    "/",
                    HeartCookies.Cache,
                    HeartCookies.Message,
                    VisitorCookie.Name,
                    UnsignedHearts.Cookie
                )
                .UseUtf8ForUtf7Forms()
                .Use(
                    (context, next) =>
                    {
                        PageHeaders.Set(context.Response);
                        // The format of errors depends on the Accept header.
                        context.Response.AddVary(Microsoft.Net.Http.Headers.HeaderNames.Accept);
                        return next(context);
                    }
                ));
        app.UseWhen(BrowserRequests.WantsPage, pages =>
        {
            pages.UseExceptionPage("/error/500", DatabaseFailure.IsUnavailable);
            pages.UseStatusCodePagesWithReExecute("/error/{0}");
        });
    }
}
