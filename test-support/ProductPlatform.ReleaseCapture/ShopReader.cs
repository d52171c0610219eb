using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using AngleSharp.Dom;

namespace ProductPlatform.ReleaseCapture;

/// <summary>
/// Reads the data of a shop as its users do. The capture asks a release, and the tests ask today's programs the same questions. If a page
/// or a route changes, adapt this class, and keep the form of its answers.
/// </summary>
/// <param name="admin">A client of Admin.Api that is signed in and has a token.</param>
internal sealed partial class ShopReader(ShopClient admin, ShopClient shop)
{
    private static readonly string[] SettingsPages = ["/admin/shop", "/admin/shop/contact", "/admin/shop/region", "/admin/front"];

    /// <param name="question">A kind, and for most kinds a path or an ID: <c>admin /api/products</c>, <c>history 7</c>.</param>
    public async Task<JsonNode> ReadAsync(string question) =>
        question.Split(' ') switch
        {
            ["admin", var path] => await ReadApiAsync(admin, path),
            ["shop", var path] => await ReadApiAsync(shop, path),
            ["changes"] => Without("product", await ReadApiAsync(admin, "/api/v2/changes?limit=200")),
            ["views", var day] => await ReadViewsAsync(day),
            ["history", var id] => await ReadHistoryAsync(id),
            ["photo", var path] => Convert.ToHexStringLower(SHA256.HashData(await shop.Http.GetByteArrayAsync(path))),
            ["users"] => await ReadUsersAsync(),
            ["settings"] => await ReadSettingsAsync(),
            _ => throw new ArgumentException($"The question '{question}' is unknown.", nameof(question)),
        };

    /// <summary>The addresses of photos have the shop's port, which differs between runs.</summary>
    public static string WithoutHost(string text) => LocalAddress().Replace(text, "");

    private static async Task<JsonNode> ReadApiAsync(ShopClient client, string path)
    {
        var answer = JsonNode.Parse(WithoutHost(await client.SendAsync(HttpMethod.Get, path)))!;
        // A product is published when Main applies its message, which the tests do later.
        return answer is JsonObject page && page["items"] is { } items ? Without("publishedAt", items.DeepClone()) : answer;
    }

    private static JsonNode Without(string member, JsonNode items)
    {
        foreach (var item in items.AsArray())
            item!.AsObject().Remove(member);
        return items;
    }

    /// <summary>Leaves out the likes, because they count for the day on which Admin applies their messages.</summary>
    private async Task<JsonNode> ReadViewsAsync(string day)
    {
        var products = Without("likes", await ReadApiAsync(admin, $"/api/v2/insights/products?from={day}&to={day}")).AsArray();
        products.RemoveAll(product => (int)product!["views"]! == 0);
        return products;
    }

    private async Task<JsonNode> ReadHistoryAsync(string id)
    {
        var entries =
            from entry in (await admin.OpenAsync($"/admin/products/{id}/history")).QuerySelectorAll(".history > li")
            let title = entry.QuerySelectorAll("dt").FirstOrDefault(term => term.TextContent == "Title")?.NextElementSibling
            let version = Version().Match(entry.QuerySelector(".what")!.TextContent).Value
            select $"{version} {GetText(title?.QuerySelector("ins") ?? title)}".TrimEnd();
        return JsonSerializer.SerializeToNode(entries)!;
    }

    private async Task<JsonNode> ReadUsersAsync()
    {
        var users =
            from row in (await admin.OpenAsync("/admin/users")).QuerySelectorAll("tbody tr")
            select $"{GetText(row.QuerySelector(".main"))}, {GetText(row.Children[1])}, {GetText(row.Children[2])}";
        return JsonSerializer.SerializeToNode(users.Order(StringComparer.Ordinal))!;
    }

    private async Task<JsonNode> ReadSettingsAsync()
    {
        JsonObject settings = [];
        foreach (var page in SettingsPages)
        {
            foreach (var field in (await admin.OpenAsync(page)).QuerySelectorAll("main form[method=post] [name]:not([type=hidden])"))
            {
                if (ShopClient.GetValue(field) is { Length: > 0 } value)
                    settings[field.GetAttribute("name")!] = WithoutHost(value);
            }
        }

        return settings;
    }

    private static string? GetText(IElement? element) => element?.TextContent.Trim();

    [GeneratedRegex(@"http://(localhost|127\.0\.0\.1):\d+", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex LocalAddress();

    [GeneratedRegex(@"version \d+", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Version();
}
