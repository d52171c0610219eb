using Main.Api.Catalogue;
using Main.Api.Http;
using Main.Api.Likes;
using Main.Api.OpenApi;
using Main.Api.Pictures;
using Main.Api.PythonPair.Likes;
using Main.Api.PythonPair.Products;
using Main.Api.PythonPair.Users;
using Main.Api.Storefront;
using Main.Api.Storefront.Branding;
using Main.Api.Storefront.Caching;
using Main.Api.StorefrontApi;
using Main.Api.Visits;
using ProductPlatform.ServiceDefaults.Management;

if (args is [Probe.Argument, .. var path])
    return await Probe.RunAsync(path.FirstOrDefault(Probe.DefaultPath));
if (args is [PlatformVersion.Argument])
    return PlatformVersion.Print();

var builder = WebApplication.CreateBuilder(args);

// Host and data
builder.AddServiceDefaults("main");
builder.AddWebDefaults();
builder.AddMainData();
builder.AddMainPublishing();
builder.AddMainKeys();
builder.AddHttpDefaults(isShop: true);
builder.AddPictures(AdminUsersExtensions.FindAdmin);
builder.AddCatalogue();

// Likes and visits
builder.AddVisitorLikes();
builder.AddLikeLimits();
builder.AddVisits();

// The shop and its API
builder.AddApiDescription();
builder.AddStorefrontApi();
builder.AddStorefront();
builder.AddPageCache();

// Routes of the Flask service
builder.AddAdminUsers();
builder.AddProducts();
builder.AddLikes();

var app = builder.Build();

// Every request
app.UseInnerRequests();
app.UseProxies();
app.UseRepeatedSlashes("/flask", redirect: true);
app.UseStrictTransport();

// Cached lists and pages, which need the endpoint but none of the following middleware
app.UseRouting();
app.UseListCopies();
app.UsePageCache();

// Error responses, headers, pictures and cookies
app.UseApiErrors();
app.UseHttpDefaults();
app.UsePictures();
app.UseStorefront();

// An error page executes the request again with another path, which needs routing again. Other requests keep their endpoint.
app.UseRouting();

// Razor Pages needs these services. Without the calls, ASP.NET Core would execute the middleware first, for each request.
app.UseAuthentication();
app.UseAuthorization();

// Limits come before the request is read
app.UseRateLimiter();
app.UseStorefrontApi();

// The shop's API
app.MapStorefrontApi();
app.MapApiDescription("Main API", credentials: ApiKeys.Scheme);

// Routes of the Flask service
app.MapProducts();
app.MapLikes();
app.MapServiceStatus("/flask/api/health", "main");

// The shop
app.MapLikeButton();
app.MapHearts();
app.MapVisits();
app.MapSitemap();
app.MapProductFeed();
app.MapBrandFiles();
app.MapStaticAssets();
app.MapRazorPages().WithStaticAssets();

// Health and metrics
app.MapDefaultEndpoints();

if (args is [SettingsValidation.Argument, .. var options])
    return await SettingsValidation.RunAsync(app.Services, writesJson: options.Contains(SettingsValidation.JsonOption));

app.Run();
return 0;
