using Admin.Api.Dashboard;
using Admin.Api.Dashboard.SignIn;
using Admin.Api.Dashboard.Webhooks;
using Admin.Api.Dashboard.WeeklyMail;
using Admin.Api.OpenApi;
using Admin.Api.Pictures.Copying;
using Admin.Api.PythonPair.Products;
using Admin.Api.PythonPair.Users;
using Admin.Api.V2;
using Admin.Data.Consistency;
using ProductPlatform.ServiceDefaults.InternalApi;
using ProductPlatform.ServiceDefaults.Management;

if (args is [Probe.Argument, .. var path])
    return await Probe.RunAsync(path.FirstOrDefault(Probe.DefaultPath));
if (args is [PlatformVersion.Argument])
    return PlatformVersion.Print();

var builder = WebApplication.CreateBuilder(args);

// Host and data
builder.AddServiceDefaults("admin");
builder.AddWebDefaults();
builder.AddAdminData();
builder.AddUsers();
builder.AddAdminPublishing();
builder.AddConsistencyHealth();
builder.AddProductSearch();
builder.AddHttpDefaults();
builder.AddWarmUp();

// The current API
builder.AddPictures();
builder.AddPictureCopying();
builder.AddApiV2();
builder.AddApiDescription();

// Access
builder.AddApiAccess();
builder.AddDashboardAccess();
builder.AddRateLimits();

// Dashboard
builder.AddDashboard();
builder.AddWeeklyMail();
builder.Services.AddHostedService<PauseNotifier>();

// Routes of the Django service
builder.AddProducts();

var app = builder.Build();

// Every request
app.UseInnerRequests();
app.UseProxies();
app.UseRepeatedSlashes("/api");
app.UseSecurityHeaders();

// Cached lists, which need the endpoint but none of the following middleware
app.UseRouting();
app.UseListCopies();

// Redirects, error responses and the signed-in user
app.UseDashboardRedirects();
app.UseApiErrors();
app.UseDashboardPages();
app.UseAuthentication();

// An error page executes the request again with another path, which needs routing again. Other requests keep their endpoint.
app.UseRouting();
app.UseHttpDefaults();
app.UseNegotiation();
app.UsePictures();
app.UseRemovedPictures();

// Limits and permissions come before the request is read
app.UseRateLimiter();
app.UseAuthorization();
app.UseApiV2();

// The APIs: version 2, the routes of the Django service, and pictures
app.MapApiV2();
app.MapProducts();
app.MapPictures();
app.MapUsers();
app.MapInternal().MapUserBatches();
app.MapServiceStatus("/api/health", "admin");
app.MapApiDescription("Admin API", credentials: TokenHandler.Bearer);

// The assets precede the dashboard, whose pages link to them
app.MapStaticAssets();
app.MapDashboard();

// Health and metrics
app.MapDefaultEndpoints();

if (args is [SettingsValidation.Argument, .. var options])
    return await SettingsValidation.RunAsync(app.Services, writesJson: options.Contains(SettingsValidation.JsonOption));

app.Run();
return 0;
