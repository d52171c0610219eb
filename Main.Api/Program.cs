using Main.Api;
using Main.Api.Catalogue;
using Main.Api.Pictures;
using Main.Api.PythonPair.Likes;
using Main.Api.PythonPair.Products;
using Main.Api.PythonPair.Users;

return await ApiHost.RunAsync(args, AddServices, Configure);

static void AddServices(WebApplicationBuilder builder)
{
    builder.AddHostAndData();
    builder.AddPictures(AdminUsersExtensions.FindAdmin);
    builder.AddCatalogue();
    builder.AddLikesAndVisits();
    builder.AddShopAndApi();

    // Routes of the Flask service
    builder.AddAdminUsers();
    builder.AddProducts();
    builder.AddLikes();
}

static void Configure(WebApplication app)
{
    app.UseProxiesAndHeaders();
    app.UseCachedResponses();
    app.UseErrorsAndContent();
    app.UseLimitsAndPermissions();

    app.MapApiAndDescription();
    app.MapProducts();
    app.MapLikes();
    app.MapServiceStatus("/flask/api/health", "main");
    app.MapShop();
    app.MapDefaultEndpoints();
}
