using Admin.Data.Products;
using Admin.Data.Shop;
using Main.Data.Likes;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.Database.Catalogue;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Deployment;

/// <summary>Tests the services with the broker permissions of existing installations, which an upgrade doesn't change.</summary>
public sealed class ExistingAccountTests
{
    private const string Configure = @"^(product_created|product_liked|dead-letters|main|main\..+|admin|admin\..+|replay\..+)$";

    [Fact]
    public async Task Every_kind_of_event_reaches_the_other_service()
    {
        await using var scenario = await Scenario.CreateAsync();
        var mainAccount = await scenario.AddBrokerAccountAsync(
            Configure,
            write: @"^(product_liked|dead-letters|amq\.default|main|main\..+|admin|admin\..+)$",
            read: @"^(product_created|product_liked|dead-letters|main|main\..+|replay\..+)$"
        );
        var adminAccount = await scenario.AddBrokerAccountAsync(
            Configure,
            write: @"^(product_created|dead-letters|amq\.default|main|main\..+|admin|admin\..+)$",
            read: @"^(product_created|product_liked|dead-letters|admin|admin\..+|main\.dead|main\.dead\..+|replay\..+)$"
        );
        await scenario.StartAdminWorkerAsync(adminAccount);
        await scenario.StartMainWorkerAsync(mainAccount);
        var likes = (await scenario.StartMainApiAsync(mainAccount)).Services.GetRequiredService<LikeStore>();
        await using var scope = (await scenario.StartAdminApiAsync(adminAccount)).Services.CreateAsyncScope();
        var product = await scope
            .ServiceProvider.GetRequiredService<ProductStore>()
            .CreateAsync(new("t", "i"), 0, "test", CancellationToken.None);
        var visitor = Guid.NewGuid();
        await using var admin = scenario.OpenAdmin();

        await Eventually.GetAsync(() => likes.LikeAsync(product.Id, visitor, CancellationToken.None), result => result.Likes == 1);
        await Eventually.IsTrueAsync(() => admin.Products.AnyAsync(row => row.Likes == 1), "the like is counted");
        await likes.UnlikeAsync(product.Id, visitor, CancellationToken.None);

        await Eventually.IsTrueAsync(() => admin.Products.AnyAsync(row => row.Likes == 0), "the like is subtracted");

        await scope.ServiceProvider.GetRequiredService<ShopStore>().TrySaveAsync(new("Oak", "EUR"), 0, _ => { }, default);
        await using var main = scenario.OpenMain();
        await Eventually.GetAsync(() => StoredShop.ReadAsync(main, default), shop => shop.Identity.Name == "Oak");
    }
}
