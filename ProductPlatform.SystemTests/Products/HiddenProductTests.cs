using System.Net;
using System.Net.Http.Headers;
using System.Net.Sockets;
using Admin.Api.Dashboard.Products.Editing;
using Admin.Data.Products;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Products;

/// <summary>Tests that hidden products leave Main and return with their likes.</summary>
[Trait("Category", "BothServers")]
public sealed class HiddenProductTests : IAsyncLifetime
{
    private FullPlatform _platform = null!;

    public async Task InitializeAsync() => _platform = await FullPlatform.StartAsync();

    public async Task DisposeAsync() => await _platform.DisposeAsync();

    [Fact]
    public async Task A_hidden_product_leaves_Main_and_returns_with_its_likes()
    {
        var product = await _platform.CreateProductAsync("lamp");
        await _platform.WaitUntilProductsMatchAsync();
        await _platform.LikeAsync(product, user: 1);

        await UpdateAsync(product, "lamp", isHidden: true);
        await _platform.WaitUntilProductsMatchAsync();
        Assert.Empty((await _platform.ProductsAsync()).Main);
        Assert.Equal(ShopState.Hidden, (await FindPresenceAsync(product)).State);

        await UpdateAsync(product, "desk lamp", isHidden: null);
        await _platform.ChangeAsync(store => store.DeleteAsync(product, null, "test", CancellationToken.None));
        await RestoreAsync(product);
        await _platform.WaitUntilProductsMatchAsync();
        Assert.Empty((await _platform.ProductsAsync()).Main);

        await UpdateAsync(product, "desk lamp", isHidden: false);
        await _platform.WaitUntilProductsMatchAsync();
        Assert.Contains("desk lamp", Assert.Single((await _platform.ProductsAsync()).Main), StringComparison.Ordinal);
        Assert.Equal(ShopState.Visible, (await FindPresenceAsync(product)).State);
        await using var main = _platform.Scenario.OpenMain();
        Assert.Equal(1, await main.Likes.CountAsync(like => like.ProductId == product));
    }

    [Fact]
    public async Task A_change_that_has_not_reached_the_shop_is_shown_as_pending()
    {
        var product = await _platform.CreateProductAsync("lamp");
        await _platform.WaitUntilProductsMatchAsync();
        await _platform.MainSqlAsync($"UPDATE product SET version = 0");

        var presence = await FindPresenceAsync(product);

        await using var admin = _platform.Scenario.OpenAdmin();
        var changed = await admin.Products.SingleAsync();
        Assert.Equal(ShopState.Pending, presence.State);
        Assert.False(presence.IsLate(changed, changed.UpdatedAt.AddSeconds(5)));
        Assert.True(presence.IsLate(changed, changed.UpdatedAt.AddMinutes(5)));
    }

    [Fact]
    public async Task A_newer_version_in_the_shop_is_not_shown_as_pending()
    {
        var product = await _platform.CreateProductAsync("lamp");
        await _platform.WaitUntilProductsMatchAsync();
        await _platform.MainSqlAsync($"UPDATE product SET version = version + 5");
        Assert.Equal(ShopState.Ahead, (await FindPresenceAsync(product)).State);

        // Another producer deletes it without a version.
        await _platform.MainSqlAsync($"UPDATE product SET version = version - 5, deleted_at = changed_at, admin_changed_at = NULL");
        Assert.Equal(ShopState.Ahead, (await FindPresenceAsync(product)).State);
    }

    [Fact]
    public async Task Without_an_answer_of_Main_the_page_shows_what_Admin_knows()
    {
        var product = await _platform.CreateProductAsync("lamp");
        await using var admin = _platform.Scenario.OpenAdmin();
        // Accepts connections and never answers.
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        silent.Start();
        using var http = new HttpClient { BaseAddress = new Uri($"http://{silent.LocalEndpoint}") };

        var presence = await new ShopLookup(http, admin).FindAsync(
            await admin.Products.SingleAsync(found => found.Id == product),
            CancellationToken.None
        );

        Assert.Equal((ShopState.Visible, true), (presence.State, presence.IsUnchecked));
    }

    private Task UpdateAsync(int product, string title, bool? isHidden) =>
        _platform.ChangeAsync(store =>
            store.UpdateAsync(product, new(_ => new(title, "picture"), "test") { IsHidden = isHidden }, null, CancellationToken.None)
        );

    private async Task RestoreAsync(int product)
    {
        await using var scope = _platform.AdminApi.Services.CreateAsyncScope();
        await scope.ServiceProvider.GetRequiredService<ProductBatches>().RestoreAsync([product], "test", CancellationToken.None);
    }

    private async Task<ShopPresence> FindPresenceAsync(int id)
    {
        using var http = new HttpClient { BaseAddress = _platform.MainUrl };
        http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", Scenario.InternalSecret);
        await using var admin = _platform.Scenario.OpenAdmin();
        var product = await admin.Products.SingleAsync(product => product.Id == id);
        return await new ShopLookup(http, admin).FindAsync(product, CancellationToken.None);
    }
}
