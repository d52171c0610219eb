using Admin.Api.Dashboard;
using Admin.Api.Dashboard.SignIn;
using Admin.Api.OpenApi;
using Admin.Api.PythonPair.Products;
using Admin.Api.PythonPair.Users;
using Admin.Api.V2;
using ProductPlatform.ServiceDefaults.InternalApi;
using ProductPlatform.ServiceDefaults.Management;

if (args is [Probe.Argument, .. var path])
    return await Probe.RunAsync(path.FirstOrDefault(Probe.DefaultPath));

var builder = WebApplication.CreateBuilder(args);

builder.AddServiceDefaults("admin");
builder.AddWebDefaults();
builder.AddAdminData();
builder.AddUsers();
builder.AddAdminPublishing();
builder.AddHttpDefaults();
builder.AddProducts();
builder.AddApiV2();
builder.AddApiAccess();
builder.AddDashboardAccess();
builder.AddRateLimits();
builder.AddApiDescription();
builder.AddDashboard();

var app = builder.Build();

app.UseProxies();
app.UseRepeatedSlashes("/api");
app.UseSecurityHeaders();
app.UseListCopies();
app.UseDashboardRedirects();
app.UseApiErrors();
app.UseDashboardPages();
app.UseAuthentication();

// Call this after adding the error pages, because the request is routed again to produce an error page.
app.UseRouting();
app.UseHttpDefaults();
app.UseNegotiation();
app.UsePictures();
app.UseRateLimiter();
app.UseAuthorization();
app.UseApiV2();

app.MapApiV2();
app.MapProducts();
app.MapPictures();
app.MapUsers();
app.MapInternal().MapUserBatches();
app.MapServiceStatus("/api/health", "admin");
app.MapApiDescription("Admin API", credentials: TokenHandler.Bearer);

// Before the dashboard, whose pages link to the assets.
app.MapStaticAssets();
app.MapDashboard();
app.MapDefaultEndpoints();

app.Run();
return 0;
