using Admin.Application.Access;
using Admin.Data;
using Admin.Data.Audit;
using Admin.Data.Likes;
using Admin.Data.Products;
using Admin.Data.Seeding;
using Admin.Data.Shop;
using Main.Data;
using Main.Data.Shop;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Catalogue;
using ProductPlatform.Messaging;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Products;

[Trait("Category", "BothServers")]
public sealed class SampleRemovalTests : IAsyncLifetime
{
    private const string Page = "/admin/sample-data/remove";

    private readonly DashboardFixture _dashboard = new();
    private Scenario _scenario = null!;

    public async Task InitializeAsync()
    {
        // The samples need a database whose IDs begin at 1.
        _scenario = await Scenario.CreateAsync();
        await _dashboard.StartAsync(_scenario.AdminDatabase, _scenario.Broker);
        await _dashboard.WithAsync(services => services.GetRequiredService<DemoData>().AddMissingAsync(default));
    }

    public async Task DisposeAsync()
    {
        await _dashboard.DisposeAsync();
        await _scenario.DisposeAsync();
    }

    [Fact]
    public async Task Confirmed_samples_are_removed_once_and_never_return()
    {
        using var staff = await _dashboard.VisitAsSuperuserAsync();
        Assert.Contains(Page, await staff.ReadAsync("/admin"), StringComparison.Ordinal);
        Assert.Matches("(?s)12 sample products.*100 sample users", await staff.ReadAsync(Page));

        var statuses = await Task.WhenAll(staff.PostStatusAsync(Page), staff.PostStatusAsync(Page));
        Assert.Equal([302, 302], statuses);

        Assert.DoesNotContain(Page, await staff.ReadAsync("/admin"), StringComparison.Ordinal);
        var entry = await _dashboard.QueryAsync(db => db.AuditLog.SingleAsync(found => found.Kind == AuditKind.UserDeleted));
        Assert.Equal((staff.User!.UserName, "sample users", "100 deleted"), (entry.Actor, entry.Subject, entry.Details));
        Assert.Equal(12, await _dashboard.QueryAsync(db => db.ProductHistory.CountAsync(found => found.Actor == entry.Actor)));

        await ExpireHistoryAsync();
        await _dashboard.WithAsync(services => services.GetRequiredService<DemoData>().SeedEmptyAsync(default));
        Assert.Equal("[]", await staff.ReadAsync("/api/products"));
        Assert.Equal(2, await _dashboard.QueryAsync(db => db.Users.CountAsync()));
        Assert.Contains(await staff.ReadAsync("/api/user"), (string[])["""{"id":1}""", $$"""{"id":{{staff.User.Id}}}"""]);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task What_a_person_added_or_changed_stays(bool hasHistoryExpired)
    {
        using var staff = await _dashboard.VisitAsSuperuserAsync();
        Assert.Equal(302, await staff.PostStatusAsync("/admin/products/add", ("title", "Oak chair"), ("image", "/pictures/chair.svg")));
        await _dashboard.WithAsync(async services =>
        {
            ProductEdit[] edits =
            [
                new(1, 1, new("My mug", "/pictures/mug.svg")),
                new(2, 1, new("Desk lamp", "/pictures/lamp.svg"), IsHidden: true),
            ];
            await services.GetRequiredService<ProductBatches>().ApplyAsync([1, 2], product => edits[product.Id - 1], "ann", default);
            var db = services.GetRequiredService<AdminDbContext>();
            await new ProductResync(db, TimeProvider.System).RunAsync(new Dictionary<int, MainProduct>(), default);
            var users = await db.Users.ToDictionaryAsync(user => user.UserName!);
            users["ada.allen"].Name = "Ada A.";
            users["alan.turing"].IsStaff = true;
            users["tim.knuth"].IsActive = false;
            db.LikePeriods.Add(
                new LikePeriod
                {
                    ProductId = 1,
                    Start = DateTime.UtcNow,
                    Likes = 2,
                }
            );
            db.LikePeriods.Add(
                new LikePeriod
                {
                    ProductId = 3,
                    Start = DateTime.UtcNow,
                    Likes = 5,
                }
            );
            await db.SaveChangesAsync();
        });
        if (hasHistoryExpired)
            await ExpireHistoryAsync();

        Assert.Equal(302, await staff.PostStatusAsync(Page));

        Assert.Equal([1, 2, 13], await _dashboard.QueryAsync(db => db.Products.Select(product => product.Id).Order().ToListAsync()));
        Assert.Equal(1, (await _dashboard.QueryAsync(db => db.LikePeriods.SingleAsync())).ProductId);
        Assert.Equal(
            ["ada.allen", "alan.turing", "tim.knuth"],
            await _dashboard.QueryAsync(db =>
                db.Users.Where(user => user.PasswordHash == null).Select(user => user.UserName!).Order().ToListAsync()
            )
        );
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_sample_that_only_moved_is_removed_and_a_changed_one_is_named(bool hasHistoryExpired)
    {
        using var staff = await _dashboard.VisitAsSuperuserAsync();
        await staff.PostStatusAsync("/admin/products/featured?handler=Move", ("id", "3"), ("to", "0"));
        Assert.Equal(2, (await _dashboard.QueryAsync(db => db.Products.SingleAsync(product => product.Id == 1))).Featured);
        await _dashboard.WithAsync(services =>
            services
                .GetRequiredService<ProductStore>()
                .UpdateAsync(2, new(lamp => lamp with { Details = new() { Price = 5 } }, "ann"), null, default)
        );
        if (hasHistoryExpired)
            await ExpireHistoryAsync();

        Assert.Matches("(?s)11 sample products.*someone changed them.*Desk lamp.*Cancel", await staff.ReadAsync(Page));
        await staff.PostStatusAsync(Page);

        Assert.Equal([2], await _dashboard.QueryAsync(db => db.Products.Select(product => product.Id).ToListAsync()));
    }

    [Fact]
    public async Task The_user_must_be_allowed_to_delete_both_products_and_users()
    {
        foreach (var permission in (string[])[Permissions.DeleteProducts, Permissions.DeleteUsers])
        {
            using var staff = await _dashboard.VisitAsync(permission);
            Assert.DoesNotContain(Page, await staff.ReadAsync("/admin"), StringComparison.Ordinal);
            Assert.Equal(403, await staff.PostStatusAsync(Page));
        }

        using var allowed = await _dashboard.VisitAsync(Permissions.DeleteProducts, Permissions.DeleteUsers);
        Assert.Contains("12 sample products", await allowed.ReadAsync(Page), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_samples_leave_the_shop_and_a_like_of_a_sample_user_for_another_product_stays()
    {
        await using var platform = await FullPlatform.StartAsync();
        await using var app = AdminApp.Start(platform.Scenario.AdminDatabase, platform.Scenario.Broker);
        await using var scope = app.Services.CreateAsyncScope();
        await scope.ServiceProvider.GetRequiredService<DemoData>().SeedEmptyAsync(default);
        var own = await platform.CreateProductAsync("Kettle");
        await platform.WaitUntilProductsMatchAsync();
        await platform.LikeAsync(own, user: 1);
        await platform.LikeAsync(product: 1, user: 1);
        await using var admin = platform.Scenario.OpenAdmin();
        await Eventually.IsTrueAsync(async () => await admin.LikePeriods.CountAsync(period => !period.IsSample) == 2, "both likes count");

        await scope.ServiceProvider.GetRequiredService<SampleRemoval>().RemoveAsync("ann", null, default);

        await platform.WaitUntilProductsMatchAsync();
        Assert.Equal(1UL, (await admin.Products.SingleAsync()).Likes);
        await using var main = platform.Scenario.OpenMain();
        Assert.Equal(1, await main.Likes.CountAsync(like => like.ProductId == own));
    }

    [Fact]
    public async Task Both_services_agree_on_the_sample_likes_and_a_product_that_stays_or_is_restored_keeps_only_real_ones()
    {
        await using var platform = await FullPlatform.StartAsync();
        await using var app = AdminApp.Start(platform.Scenario.AdminDatabase, platform.Scenario.Broker);
        await using var scope = app.Services.CreateAsyncScope();
        await using var admin = platform.Scenario.OpenAdmin();
        await using var main = platform.Scenario.OpenMain();
        await scope.ServiceProvider.GetRequiredService<DemoData>().SeedEmptyAsync(default);
        await scope.ServiceProvider.GetRequiredService<DemoData>().AddMissingAsync(default);
        await platform.WaitUntilProductsMatchAsync();
        var invented = await admin.LikePeriods.SumAsync(period => (long)period.Likes);
        await WaitForAsync(invented, "Oak & Ember", pages: 3);
        Assert.False(await main.Products.AnyAsync(product => product.Likes == 0));

        await platform.LikeAsync(product: 1, user: 1);
        await platform.ChangeAsync(store => store.UpdateAsync(1, new(content => content with { Title = "My mug" }, "ann"), null, default));
        await WaitForAsync(invented + 1, "Oak & Ember", pages: 3);
        var batches = scope.ServiceProvider.GetRequiredService<ProductBatches>();
        await batches.DeleteAsync([2], "ann", default);
        await scope.ServiceProvider.GetRequiredService<SampleRemoval>().RemoveAsync("ann", null, default);
        await batches.RestoreAsync([2, 3], "ann", default);

        Assert.Equal(3, await admin.Products.CountAsync());
        await platform.WaitUntilProductsMatchAsync();
        await WaitForAsync(1, ShopIdentity.Default.Name, pages: 0);
        Assert.Equal(1, await admin.LikePeriods.SumAsync(period => (long)period.Likes));
        Assert.False(await admin.Arrivals.AnyAsync());
        var shop = (await StoredShop.ReadAsync(main, default)).Identity;
        Assert.Equal((null, null, null), (shop.Tagline, shop.DefaultLink, shop.PriceNote));
        Assert.True(shop is { Announcement: null, OpeningPicture: null, OpeningText: null, CategoryOrder: [] });

        async Task WaitForAsync(long likes, string name, int pages)
        {
            await Eventually.IsTrueAsync(
                async () =>
                    await main.Likes.CountAsync() == likes
                    && await admin.Products.SumAsync(product => (long)product.Likes) == likes
                    && await main.Pages.CountAsync(page => page.Slug != null) == pages
                    && (await StoredShop.ReadAsync(main, default)).Identity.Name == name,
                $"both services have {likes} likes, and the shop is {name}"
            );
            var report = await platform.ReconcileAsync(repair: false, Eventually.Timeout);
            Assert.Equal((likes, 0), (report.Likes, report.WrongProducts));
        }
    }

    [Fact]
    public async Task The_sample_likes_may_reach_Main_before_their_products()
    {
        await _scenario.StartAdminApiAsync();
        await _scenario.StartAsync("Main.Worker", builder =>
        {
            builder.AddMainData();
            builder.AddConsumer<MainDbContext, ShopChanged, ShopProjector>(Topology.ShopQueue);
        });
        await using var main = _scenario.OpenMain();
        await Eventually.IsTrueAsync(() => main.Likes.AnyAsync(), "Main has the likes");
        Assert.False(await main.Products.AnyAsync(product => product.DeletedAt == null));

        await _scenario.StartMainWorkerAsync();

        await Eventually.IsTrueAsync(
            async () => await main.Products.CountAsync(product => product.DeletedAt == null) == 12,
            "Main has the products"
        );
        Assert.Equal(
            await _dashboard.QueryAsync(db =>
                db.Products.OrderBy(product => product.Id).Select(product => (int)product.Likes).ToListAsync()
            ),
            await main.Products.OrderBy(product => product.Id).Select(product => product.Likes).ToListAsync()
        );
    }

    [Fact]
    public async Task The_settings_that_the_owner_has_changed_stay()
    {
        await _dashboard.WithAsync(async services =>
        {
            var stored = await StoredShop.ReadAsync(services.GetRequiredService<AdminDbContext>(), default);
            await services
                .GetRequiredService<ShopStore>()
                .TrySaveAsync(stored.Identity with { Name = "Clay", Currency = "EUR" }, stored.Version, _ => { }, default);
        });
        using var staff = await _dashboard.VisitAsSuperuserAsync();

        Assert.Equal(302, await staff.PostStatusAsync(Page));

        var shop = (await _dashboard.QueryAsync(db => StoredShop.ReadAsync(db, default))).Identity;
        Assert.Equal(("Clay", "EUR", null, null), (shop.Name, shop.Currency, shop.Tagline, shop.DefaultLink));
    }

    [Fact]
    public async Task The_samples_of_an_earlier_version_are_removed()
    {
        await using var earlier = await MigrationScenario<AdminDbContext>.CreateAsync("628535c");
        await earlier.MigrateAsync();
        await using var app = AdminApp.Start(earlier.Database, _dashboard.Broker);
        await using var scope = app.Services.CreateAsyncScope();

        var removed = await scope.ServiceProvider.GetRequiredService<SampleRemoval>().RemoveAsync("ann", null, default);

        Assert.Equal("Stoneware mug", Assert.Single(removed.Products).Title);
        Assert.Empty(removed.UserIds);
    }

    private Task<int> ExpireHistoryAsync() => _dashboard.QueryAsync(db => db.ProductHistory.ExecuteDeleteAsync());
}
