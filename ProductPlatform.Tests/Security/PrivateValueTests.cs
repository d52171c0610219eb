using System.Net.Http.Headers;
using System.Text;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.StaticAssets;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.Catalogue;
using ProductPlatform.TestEnvironment;
using RabbitMQ.Client;

namespace ProductPlatform.Tests.Security;

/// <summary>Plants a note, and the date and the price of a sale, and searches everything that leaves the dashboard for them.</summary>
public sealed partial class PrivateValueTests : IAsyncLifetime
{
    private static readonly string[] Planted = ["Zwartjes", "2019-07-23", "23 Jul 2019", "86421", "86,421"];

    private TestShop _shop = null!;
    private int _id;

    public async Task InitializeAsync()
    {
        _shop = await TestShop.StartAsync("https://shop.example");
        await _shop.ChangeAsync(shop => shop with { SinglePieces = true, TimeZone = "America/Los_Angeles" });
        _id = (
            await _shop.AddAsync(
                new ProductContent("Desk", "/pictures/mug.svg")
                {
                    Details = new() { Sku = "1", Price = 900 },
                }
            )
        ).Id;
        await MarkAsync("soldOut=true");
    }

    public async Task DisposeAsync() => await _shop.DisposeAsync();

    [Fact]
    public async Task No_route_message_webhook_or_log_has_them()
    {
        var scenario = _shop.Scenario;
        var log = _shop.App.CollectLog();
        await using var receiver = await WebhookReceiver.StartAsync();
        await receiver.SubscribeAsync(scenario, "product.updated", "product.deleted", "product.restored");
        await scenario.StartWebhooksAsync(shop: _shop.Address);

        await PlantAsync();
        Assert.Equal(2, Assert.Single(await _shop.ListProductsAsync()).Version);
        await PageForm.FindUndo(await MarkAsync("reserved=true")).SendAsync(_shop.Owner);
        await _shop.Owner.PostStatusAsync($"/admin/products/{_id}/delete", ("version", "4"));
        await _shop.Owner.PostStatusAsync($"/admin/products/restore?id={_id}");
        Assert.Contains("86,421", await _shop.Owner.ReadAsync("/admin/products?q=Zwartjes"), StringComparison.Ordinal);

        AssertFree("webhooks", string.Join('\n', (await receiver.WaitForAsync(4)).Select(webhook => webhook.Body)), proof: "Desk");
        AssertFree("messages", await ReadMessagesAsync(), proof: "Desk");
        await scenario.StartMainWorkerAsync();
        await using var db = scenario.OpenMain();
        await Eventually.IsTrueAsync(() => db.Products.AnyAsync(product => product.Version == 6), "Main has the product");
        AssertFree("Main's database", string.Join('\n', await DatabaseImage.ReadRowsAsync(scenario.MainDatabase)), proof: "Desk");

        using var api = _shop.App.NewClient();
        api.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue(
            "Bearer",
            await _shop.App.CreateTokenAsync("products:write")
        );
        await using var main = MainApp.Start(scenario.MainDatabase, scenario.Broker, _shop.App.ClientOptions.BaseAddress);
        using var visitor = main.NewClient();
        AssertFree("Admin's routes", await ReadRoutesAsync(_shop.App.Services, api), proof: "\"soldOut\":true");
        AssertFree("Main's routes", await ReadRoutesAsync(main.Services, visitor), proof: "\"soldOut\":true");
        foreach (var search in (string[])["/api/products", "/api/v2/products"])
            Assert.DoesNotContain("Desk", await api.GetStringAsync($"{search}?search=Zwartjes"), StringComparison.Ordinal);
        AssertFree("the log", log.All(), proof: "");
    }

    [Fact]
    public async Task A_download_brings_them_into_another_shop()
    {
        await PlantAsync();
        await using var other = await TestShop.StartAsync("https://new.example");

        await other.ConfirmAsync(await other.PreviewAsync(await _shop.DownloadAsync()));

        Assert.Equal(
            ["Sold on 23 Jul 2019 · $86,421", "=Zwartjes, \"soon\""],
            PageForm.ReadTexts(await other.Owner.ReadAsync("/admin/products?q=zwartjes"), ".private > *")
        );
    }

    private static void AssertFree(string place, string text, string proof)
    {
        Assert.True(text.Contains(proof, StringComparison.Ordinal), $"Nothing was read from {place}.");
        Assert.DoesNotContain(Planted, value => Regex.IsMatch(text, $@"\b{value}\b", RegexOptions.None, TimeSpan.FromSeconds(5)));
    }

    private async Task PlantAsync()
    {
        var form = await OpenForm.OpenAsync(_shop.Owner, $"/admin/products/{_id}/note", "privateNote");
        await form.Type("privateNote", "=Zwartjes, \"soon\"").Type("soldOn", "2019-07-23").Type("soldFor", "86421").SaveAsync();
    }

    private async Task<string> MarkAsync(string state)
    {
        using var response = await _shop.Owner.PostAsync($"/admin/products/sold-out?{state}", ("product", $"{_id}"));
        return await _shop.Owner.ReadAsync(response.Headers.Location!.OriginalString);
    }

    /// <summary>The messages return to their queue when the channel closes.</summary>
    private async Task<string> ReadMessagesAsync()
    {
        await using var db = _shop.Scenario.OpenAdmin();
        await Eventually.IsTrueAsync(async () => !await db.Outbox.AnyAsync(), "the events are published");
        await using var channel = await _shop.Scenario.OpenChannelAsync();
        var text = new StringBuilder();
        while (await channel.BasicGetAsync("main", autoAck: false) is { } message)
            text.AppendLine(Encoding.UTF8.GetString(message.Body.Span));
        await channel.CloseAsync();
        return text.ToString();
    }

    /// <summary>Requests each route outside the dashboard, so that a new one is included.</summary>
    private async Task<string> ReadRoutesAsync(IServiceProvider services, HttpClient http)
    {
        var paths =
            from endpoint in services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            where endpoint.Metadata.GetMetadata<StaticAssetDescriptor>() is null
            let path = "/" + endpoint.RoutePattern.RawText?.TrimStart('/')
            where !path.StartsWith("/admin", StringComparison.Ordinal)
            select Parameters.Replace(path.Replace("{sku}", "1", StringComparison.Ordinal), $"{_id}");
        var text = new StringBuilder();
        foreach (var path in paths.Append($"/likes?products={_id}").Distinct())
        {
            using var response = await http.GetAsync(path);
            text.AppendLine(await response.Content.ReadAsStringAsync());
        }

        return text.ToString();
    }

    [GeneratedRegex(@"\{[^/]*\}", RegexOptions.None, 5000)]
    private static partial Regex Parameters { get; }
}
