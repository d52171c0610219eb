using System.Text.Json;
using Admin.Data.Shop;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Catalogue;
using ProductPlatform.Messaging.Publishing;
using ProductPlatform.Scenarios.Traffic;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Fleets;

namespace ProductPlatform.Scenarios.Losses;

/// <summary>Makes one change of each kind during a fault. No later event replaces them, so only a repair can deliver a lost one.</summary>
internal sealed class MarkedChanges(Scenario scenario, Fleet fleet) : IDisposable
{
    internal const string Prefix = "Marked ";
    internal const int Kinds = 7;
    private const string Slug = "marked";

    private static readonly TimeSpan DeliveryTimeout = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(250);

    // The client keeps its cookie, so it is one visitor.
    private readonly HttpClient _http = new();
    private readonly string _text = $"{Prefix}{Guid.NewGuid():n}";
    private int _created;
    private int _edited;
    private int _deleted;
    private int _liked;
    private int _unliked;

    /// <summary>Creates the products and the like that will be changed, and waits until both services have them.</summary>
    internal async Task PrepareAsync()
    {
        _edited = await CreateAsync("To edit");
        _deleted = await CreateAsync("To delete");
        _liked = await CreateAsync("To like");
        _unliked = await CreateAsync("To unlike");
        foreach (var id in (int[])[_edited, _deleted, _liked, _unliked])
        {
            await Eventually.IsTrueAsync(
                async () => await FindShopTitleAsync(id) is not null,
                "Main has a new product",
                DeliveryTimeout,
                Pause
            );
        }

        await PostToShopAsync($"/products/{_unliked}/like");
        await Eventually.IsTrueAsync(() => IsLikedInAdminAsync(_unliked), "Admin has counted a like", DeliveryTimeout, Pause);
    }

    /// <summary>Makes the changes, and waits until the broker has confirmed their events.</summary>
    internal async Task PublishAsync()
    {
        await SaveSettingsAndPageAsync();
        _created = await CreateAsync(_text);
        await SendAsync(ProductWrite.Update(_edited, ProductContent.Empty, _text));
        await SendAsync(ProductWrite.Delete(_deleted));
        await PostToShopAsync($"/products/{_liked}/like");
        await PostToShopAsync($"/products/{_unliked}/unlike");

        await using var admin = scenario.OpenAdmin();
        await using var main = scenario.OpenMain();
        await Task.WhenAll(WaitForOutboxAsync(admin), WaitForOutboxAsync(main));
    }

    /// <summary>Returns the kinds of changes that the other service doesn't have.</summary>
    internal async Task<List<string>> FindMissingAsync()
    {
        await using var main = scenario.OpenMain();
        Dictionary<string, bool> arrived = new()
        {
            ["new product"] = await FindShopTitleAsync(_created) == _text,
            ["edit"] = await FindShopTitleAsync(_edited) == _text,
            ["deletion"] = await FindShopTitleAsync(_deleted) is null,
            ["settings"] = (await StoredShop.ReadAsync(main, CancellationToken.None)).Identity.Tagline == _text,
            ["page"] = await main.Pages.AnyAsync(page => page.Text == _text),
            ["like"] = await IsLikedInAdminAsync(_liked),
            ["removal of a like"] = !await IsLikedInAdminAsync(_unliked),
        };
        return [.. arrived.Where(change => !change.Value).Select(change => change.Key)];
    }

    public void Dispose() => _http.Dispose();

    /// <summary>Waits only for the current events, because the load keeps adding others.</summary>
    private static async Task WaitForOutboxAsync(DbContext db)
    {
        var outbox = db.Set<OutboxMessage>();
        var last = await outbox.MaxAsync(message => (long?)message.Id) ?? 0;
        await Eventually.IsTrueAsync(
            () => outbox.AllAsync(message => message.Id > last),
            "the events have left the outbox",
            DeliveryTimeout,
            Pause
        );
    }

    private async Task SaveSettingsAndPageAsync()
    {
        await using var admin = scenario.OpenAdmin();
        var page = await admin.Set<StoredPage>().AsNoTracking().SingleOrDefaultAsync(stored => stored.Slug == Slug);
        var content = new TextPage(Slug, "About us", _text);
        var outcome = await new PageStore(admin, TimeProvider.System).SaveAsync(
            page?.Id,
            page?.Version ?? 0,
            content,
            _ => { },
            CancellationToken.None
        );

        var shop = await StoredShop.ReadAsync(admin, CancellationToken.None);
        var identity = shop.Identity with { Tagline = _text };
        var isSaved = await new ShopStore(admin, TimeProvider.System).TrySaveAsync(
            identity,
            shop.Version,
            _ => { },
            CancellationToken.None
        );
        if (outcome != PageOutcome.Saved || !isSaved)
            throw new InvalidOperationException("Another process has changed the page or the settings in Admin.");
    }

    private async Task<string?> FindShopTitleAsync(int id)
    {
        await using var main = scenario.OpenMain();
        return await main
            .Products.Where(product => product.Id == id && product.DeletedAt == null)
            .Select(product => product.Title)
            .SingleOrDefaultAsync();
    }

    private async Task<bool> IsLikedInAdminAsync(int id)
    {
        await using var admin = scenario.OpenAdmin();
        return await admin.Products.AnyAsync(product => product.Id == id && product.Likes > 0);
    }

    private async Task<int> CreateAsync(string title) =>
        JsonElement.Parse(await SendAsync(ProductWrite.Create(title))).GetProperty("id").GetInt32();

    private async Task<string> SendAsync(ProductWrite write)
    {
        using var request = new HttpRequestMessage(write.Method, new Uri(fleet.AdminApi[0].Address, write.Path)) { Content = write.Body };
        using var response = await _http.SendAsync(request);
        return await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync();
    }

    private async Task PostToShopAsync(string path)
    {
        using var response = await _http.PostAsJsonAsync(new Uri(fleet.MainApi[0].Address, path), 0);
        response.EnsureSuccessStatusCode();
    }
}
