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
internal sealed partial class ShopReader(ShopClient admin, ShopClient shop, ReleaseFolder folder)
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
            ["history", var id] => await ReadHistoryAsync(id, "Title"),
            ["history", var id, var label] => await ReadHistoryAsync(id, label),
            ["notes", var id] => await ReadNotesAsync(id),
            ["form", var path] => await ReadFormsAsync([path]),
            ["import", var rows] => await ReadImportChoicesAsync(rows.Replace(';', '\n')),
            ["zip"] => await ReadZipPreviewAsync(),
            ["photo", var path] => Convert.ToHexStringLower(SHA256.HashData(await shop.Http.GetByteArrayAsync(path))),
            ["users"] => await ReadUsersAsync(),
            ["settings"] => await ReadFormsAsync(SettingsPages),
            _ => throw new ArgumentException($"The question '{question}' is unknown.", nameof(question)),
        };

    /// <summary>The addresses of photos, and those in an enquiry, have the shop's port, which differs between runs.</summary>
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

    private async Task<JsonNode> ReadHistoryAsync(string id, string label)
    {
        var entries =
            from entry in (await admin.OpenAsync($"/admin/products/{id}/history")).QuerySelectorAll(".history > li")
            let value = entry.QuerySelectorAll("dt").FirstOrDefault(term => term.TextContent == label)?.NextElementSibling
            let version = Version().Match(entry.QuerySelector(".what")!.TextContent).Value
            select $"{version} {GetText(value?.QuerySelector("ins") ?? value)}".TrimEnd();
        return JsonSerializer.SerializeToNode(entries)!;
    }

    /// <summary>Returns the current and the earlier texts of a private note.</summary>
    private async Task<JsonNode> ReadNotesAsync(string id)
    {
        var history = await admin.OpenAsync($"/admin/products/{id}/history");
        return JsonSerializer.SerializeToNode(history.QuerySelectorAll(".private-entries .note-text").Select(GetText))!;
    }

    /// <summary>Returns the stored choice for each column of a file. A column without one has an empty text.</summary>
    private async Task<JsonNode> ReadImportChoicesAsync(string text)
    {
        var preview = await admin.SubmitAsync(await admin.OpenFormAsync("/admin/products/import", ("text", text)));
        return JsonSerializer.SerializeToNode(preview.QuerySelectorAll("select[name^=meaning-]").Select(ShopForm.GetValue))!;
    }

    /// <summary>Returns the numbers in the preview, and the parts that differ from the shop. The ZIP is of this shop, so none should.</summary>
    private async Task<JsonNode> ReadZipPreviewAsync()
    {
        var preview = await admin.PreviewShopAsync(await File.ReadAllBytesAsync(folder.Zip));
        var numbers = preview.QuerySelectorAll("#import .bullets li").Select(line => GetText(line)!.Split(' ')[^1]);
        var differences = preview.QuerySelectorAll("#import [type=checkbox]").Select(box => box.GetAttribute("name"));
        return JsonSerializer.SerializeToNode(new { numbers, differences })!;
    }

    private async Task<JsonNode> ReadUsersAsync()
    {
        var users =
            from row in (await admin.OpenAsync("/admin/users")).QuerySelectorAll("tbody tr")
            select $"{GetText(row.QuerySelector(".main"))}, {GetText(row.Children[1])}, {GetText(row.Children[2])}";
        return JsonSerializer.SerializeToNode(users.Order(StringComparer.Ordinal))!;
    }

    private async Task<JsonNode> ReadFormsAsync(string[] pages)
    {
        JsonObject values = [];
        foreach (var page in pages)
        {
            foreach (var field in (await admin.OpenAsync(page)).QuerySelectorAll("main form[method=post] [name]:not([type=hidden])"))
            {
                if (ShopForm.GetValue(field) is { Length: > 0 } value)
                    values[field.GetAttribute("name")!] = WithoutHost(value);
            }
        }

        return values;
    }

    private static string? GetText(IElement? element) => element?.TextContent.Trim();

    [GeneratedRegex(@"http(://|%3A%2F%2F)(localhost|127\.0\.0\.1)(:|%3A)\d+", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex LocalAddress();

    [GeneratedRegex(@"version \d+", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Version();
}
