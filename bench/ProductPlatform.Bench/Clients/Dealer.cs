using MiniExcelLibs;
using ProductPlatform.Bench.Platforms;
using ProductPlatform.Bench.Workloads;
using ProductPlatform.Fixtures.Requests;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Fleets;

namespace ProductPlatform.Bench.Clients;

/// <summary>A shop of single pieces with attributes, notes and sales, and the clients of its owner, a visitor and a program.</summary>
internal sealed class Dealer(Platform platform) : IDisposable
{
    private const string Import = "/admin/shop/import";

    private byte[] _download = [];
    private string _category = "Category 0";
    private string _attribute = "Period";
    private bool _hasChanged;

    internal Visitor Owner { get; } = new(platform.AdminApi.Address);

    internal HttpClient Shop { get; } = new() { BaseAddress = platform.MainApi.Address };

    internal HttpClient Api { get; } = new() { BaseAddress = platform.AdminApi.Address };

    internal int Products { get; private set; }

    internal static async Task<Dealer> OpenAsync(Platform platform)
    {
        var dealer = new Dealer(platform);
        await Staff.AddAsync(platform.Scenario, "dealer");
        await dealer.Owner.SignInAsync("dealer", TestPassword.Text);
        dealer.Api.DefaultRequestHeaders.Authorization = new("Bearer", await Staff.AddTokenAsync(platform.Scenario));
        await dealer.SaveAsync("/admin/shop", ("singlePieces", "true"));
        return dealer;
    }

    /// <summary>Imports products until the shop has this number.</summary>
    internal async Task GrowAsync(int products)
    {
        var rows = Enumerable.Range(Products, products - Products).Select(CreateRow).ToList();
        await ImportWorkloads.ImportAsync(platform, Owner, await ImportWorkloads.ToFileAsync(rows, ExcelType.CSV), rows.Count);
        await platform.SettleAsync();
        Products = products;
    }

    /// <summary>Waits until the shop has the changes.</summary>
    internal async Task SettleAsync()
    {
        if (_hasChanged)
            await platform.SettleAsync();
        _hasChanged = false;
    }

    internal async Task SaveAsync(string page, params (string Name, string Value)[] fields)
    {
        var form = await PageForm.OpenAsync(Owner, page, $":has([name={fields[0].Name}])");
        var answer = await form.With(fields).SendAsync(Owner);
        _hasChanged = true;
        if (answer.Location is null)
            throw new InvalidOperationException($"{page} has answered its form with {answer.Status}.");
    }

    internal Task RenameCategoryAsync() =>
        SaveAsync($"/admin/products/category?category={Uri.EscapeDataString(_category)}", ("name", _category += "a"));

    internal Task RenameAttributeAsync() => SaveAsync($"/admin/products/attribute?name={_attribute}", ("to", _attribute += "a"));

    internal async Task SendBatchAsync(int products, int price)
    {
        var items = Enumerable.Range(0, products).Select(number => new { sku = $"P{number}", price });
        using var response = await Api.PostAsJsonAsync("/api/v2/products/batch", new { items });
        response.EnsureSuccessStatusCode();
        _hasChanged = true;
    }

    internal async Task DownloadAsync() => _download = await Owner.Http.GetByteArrayAsync("/admin/shop/download?handler=Zip");

    internal async Task PreviewDownloadAsync()
    {
        var form = await PageForm.OpenAsync(Owner, Import, ":has([name=file])");
        using var content = new MultipartFormDataContent { { new ByteArrayContent(_download), "file", "shop.zip" } };
        foreach (var (name, value) in form.Fields)
            content.Add(new StringContent(value), name);
        using var response = await Owner.Http.PostAsync(form.Action, content);
        var preview = response.Headers.Location ?? throw new InvalidOperationException($"The ZIP was answered with {response.StatusCode}.");
        await Owner.ReadAsync(preview.OriginalString);
    }

    public void Dispose()
    {
        Owner.Dispose();
        Shop.Dispose();
        Api.Dispose();
    }

    /// <summary>Returns a new row of an export. Two of five pieces are sold, on the days of two years.</summary>
    private Dictionary<string, object?> CreateRow(int number)
    {
        var isSold = number % 5 < 2;
        return new()
        {
            ["id"] = null,
            ["title"] = $"Table {number} {Guid.NewGuid():N}",
            ["image"] = BulkRows.Image,
            ["visible"] = "yes",
            ["description"] = string.Join(' ', Enumerable.Range(0, 60).Select(_ => Guid.NewGuid().ToString("N")[..8])),
            ["price"] = 100 + number % 900,
            ["sku"] = $"P{number}",
            ["category"] = number % 20 == 0 ? _category : $"Category {number % 20}",
            ["soldOut"] = isSold ? "yes" : "no",
            ["revision"] = null,
            ["attribute:Material"] = $"Wood {number % 40}",
            [$"attribute:{_attribute}"] = $"{1900 + number % 12 * 10}s",
            ["privateNote"] = isSold ? $"Customer {number} has paid" : "",
            ["soldOn"] = isSold ? $"{new DateOnly(2025, 1, 1).AddDays(number % 729):O}" : "",
            ["soldFor"] = isSold ? 90 + number % 900 : null,
        };
    }
}
