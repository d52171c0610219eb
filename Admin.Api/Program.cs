using Admin.Api;
using Admin.Api.Dashboard;
using Admin.Api.Dashboard.SignIn;
using Admin.Api.PythonPair.Products;
using Admin.Api.PythonPair.Users;
using Admin.Api.V2;
using Admin.Application.Webhooks;
using Admin.Application.WeeklyMail;

return await ApiHost.RunAsync(args, AddServices, Configure);

static void AddServices(WebApplicationBuilder builder)
{
    builder.AddHostAndData();
    builder.AddPicturesAndApi();
    builder.AddDashboardAccess();
    builder.AddRateLimits();
    builder.AddDashboard();
    builder.AddWeeklyMail();
    builder.AddWebhookOperations();
    builder.AddProducts();
}

static void Configure(WebApplication app)
{
    app.UseProxiesAndHeaders();
    app.UseCachedResponses();
    app.UseDashboardRedirects();
    app.UseApiErrors();
    app.UseDashboardPages();
    app.UseAuthenticationAndContent();
    app.UseRemovedPictures();
    app.UseLimitsAndPermissions();
    app.UseViewerSettings();

    app.MapApiV2();
    app.MapProducts();
    app.MapPictures();
    app.MapUsers();
    app.MapStatusAndDescription();
    app.MapStaticAssets(); // The pages of the dashboard link to the assets, so these come first.
    app.MapDashboard();
    app.MapDefaultEndpoints();
}
