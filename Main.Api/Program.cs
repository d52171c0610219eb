using Main.Api.Http;
using Main.Api.Likes;
using Main.Api.OpenApi;
using Main.Api.PythonPair.Likes;
using Main.Api.PythonPair.Products;
using Main.Api.PythonPair.Users;
using Main.Api.Storefront;
using Main.Api.Storefront.Branding;
using Main.Api.Storefront.Caching;
using Main.Api.StorefrontApi;
using ProductPlatform.Pictures;
using ProductPlatform.ServiceDefaults.Management;

if (args is [Probe.Argument, .. var path])
    return await Probe.RunAsync(path.FirstOrDefault(Probe.DefaultPath));

var builder = WebApplication.CreateBuilder(args);

builder.AddServiceDefaults("main");
builder.AddWebDefaults();
builder.AddMainData();
builder.AddMainPublishing();
builder.AddMainKeys();
builder.AddAdminUsers();
builder.AddHttpDefaults(isShop: true);
builder.AddPictureStorage();
builder.AddProducts();
builder.AddLikeLimits();
builder.AddApiDescription();
builder.AddStorefrontApi();
builder.AddStorefront();
builder.AddPageCache();

var app = builder.Build();

app.UseProxies();
app.UseRepeatedSlashes("/flask", redirect: true);
app.UseStrictTransport();
app.UseListCopies();
app.UsePageCache();
app.UseApiErrors();
app.UseHttpDefaults();
app.UsePictures();
app.UseStorefront();

// Must follow the error pages, because they execute the request again and it needs new routing.
app.UseRouting();

// Razor Pages needs these services. Without the calls, ASP.NET Core would execute the middleware first, for each request.
app.UseAuthentication();
app.UseAuthorization();
app.UseRateLimiter();
app.UseStorefrontApi();

app.MapStorefrontApi();
app.MapProducts();
app.MapLikes();
app.MapServiceStatus("/flask/api/health", "main");
app.MapApiDescription("Main API", credentials: ApiKeys.Scheme);
app.MapLikeButton();
app.MapHearts();
app.MapSitemap();
app.MapBrandFiles();
app.MapStaticAssets();
app.MapRazorPages().WithStaticAssets();
app.MapDefaultEndpoints();

app.Run();
return 0;
