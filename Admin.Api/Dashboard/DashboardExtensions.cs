using Admin.Api.Dashboard.Audit;
using Admin.Api.Dashboard.Backups;
using Admin.Api.Dashboard.DeadLetters;
using Admin.Api.Dashboard.Installation;
using Admin.Api.Dashboard.Likes;
using Admin.Api.Dashboard.Products;
using Admin.Api.Dashboard.Products.Editing;
using Admin.Api.Dashboard.SignIn;
using Admin.Api.Dashboard.Users;
using Admin.Application.DeadLetters;
using Admin.Application.Mail;
using Microsoft.AspNetCore.Mvc.ApplicationModels;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard;

internal static class DashboardExtensions
{
    private const string FlashCookie = "flash";

    /// <summary>Every page finds the partial views of these folders by their names.</summary>
    private static readonly string[] FoldersOfPartialViews = ["Layout", "Notices", "Forms", "Tables", "Graphics", "ProductViews"];

    internal static void AddDashboard(this WebApplicationBuilder builder)
    {
        builder
            .Services.AddRazorPages(pages =>
            {
                pages.RootDirectory = "/Dashboard";
                pages.Conventions.AddFolderRouteModelConvention("/", Prefix);
                pages.Conventions.AddFolderApplicationModelConvention("/Users", EndedLinksFilter.AddTo);
                pages.Conventions.AddFolderApplicationModelConvention("/Groups", EndedLinksFilter.AddTo);
            })
            .AddRazorOptions(razor =>
            {
                foreach (var folder in FoldersOfPartialViews)
                    razor.PageViewLocationFormats.Add($"/Dashboard/{folder}/{{0}}.cshtml");
            })
            .RejectInvalidRequests()
            .RunFormsOnce()
            .ConfigureApplicationPartManager(parts => parts.FeatureProviders.Add(new InternalViewComponents()))
            .AddMvcOptions(mvc =>
            {
                mvc.Filters.Add<OutdatedFormFilter>();
                mvc.Filters.Add<InvalidFilterHandler>();
                mvc.Filters.Add<ForbiddenFilter>();
                mvc.Filters.AddService<MenuCountFilter>();
            });
        builder.AddDeadLetterOperations();
        builder.Services.AddSingleton<DeadLetterLists>();
        builder.Services.AddSingleton<MenuCountFilter>();
        builder.Services.AddScoped<OverviewHealth>();
        builder.AddSettings<StorefrontOptions>(StorefrontOptions.SectionName);
        builder.AddSettings<BackupOptions>(BackupOptions.SectionName);
        builder.Services.AddSingleton<BackupStatusFile>();
        builder.AddSettings<ServerReportOptions>(ServerReportOptions.SectionName);
        builder.Services.AddSingleton<ServerReportFile>();
        builder.AddMail();
        builder.Services.AddSingleton<ProductCounter>();
        builder.Services.AddSingleton<LastSeen>();
        builder.Services.AddScoped<LikesOverTime>();
        builder.Services.AddSingleton<LikeStreams>();
        builder.Services.AddScoped<ActorNames>();
        builder.Services.AddScoped<Products.Importing.ImportFile>();
        builder.AddShopLookup();
        builder.Services.Configure<RouteOptions>(routes => routes.LowercaseUrls = true);
        builder.Services.AddFormCookies(FlashCookie);
    }

    internal static void UseDashboardPages(this WebApplication app)
    {
        app.UseWhen(
            context => context.Request.Path.StartsWithSegments(Addresses.Root),
            pages =>
            {
                pages.UseOwnCookies(
                    "admin",
                    Addresses.Root,
                    [
                        SessionCookie.Name,
                        DeviceCookie.Name,
                        BrowserSignIn.PendingCookie,
                        ProviderPrompt.Cookie,
                        OwnCookies.Antiforgery,
                        FlashCookie,
                        .. Preference.Cookies,
                    ]
                );
                pages.Use(
                    async (context, next) =>
                    {
                        ViewerCulture.Apply(context.Request);
                        await next(context);
                    }
                );
                pages.UseUtf8ForUtf7Forms();
                pages.UseExceptionPage(Addresses.Root + "/error/500", IsTemporary, showsReference: true);
                pages.UseStatusCodePagesWithReExecute(Addresses.Root + "/error/{0}");
                pages.UseFormRetries();
            }
        );
    }

    /// <summary>Applies the language of the account, and reads the shop for its time zone. The user is known only after the authorization.</summary>
    internal static void UseViewerSettings(this WebApplication app) =>
        app.UseWhen(
            context =>
                context.User.Identity is { IsAuthenticated: true }
                && context.GetEndpoint()?.Metadata.GetMetadata<PageActionDescriptor>() is not null,
            pages =>
                pages.Use(
                    async (context, next) =>
                    {
                        ViewerCulture.Apply(context.Request);
                        await context.RequestServices.GetRequiredService<LastSeen>().GetShopAsync(context);
                        await next(context);
                    }
                )
        );

    internal static void MapDashboard(this WebApplication app)
    {
        app.MapRazorPages().WithStaticAssets();
        app.MapLiveLikes();
        app.MapRemovedPictures().RequireAuthorization(DashboardAccess.Staff);
        app.MapProgress().RequireAuthorization(DashboardAccess.Staff);
        app.MapAdditions().RequireAuthorization(DashboardAccess.Staff);
    }

    private static bool IsTemporary(Exception exception) => exception is HashingBusyException || DatabaseFailure.IsUnavailable(exception);

    private static void Prefix(PageRouteModel page)
    {
        foreach (var route in page.Selectors.Select(selector => selector.AttributeRouteModel).OfType<AttributeRouteModel>())
            route.Template = AttributeRouteModel.CombineTemplates("admin", route.Template);
    }
}
