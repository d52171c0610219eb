using System.IO.Compression;
using System.Text;
using System.Text.Json.Nodes;

namespace ProductPlatform.ReleaseCapture;

/// <summary>Does an owner's work in the dashboard: attributes, notes and sales, renames, imports, and the settings of an account.</summary>
/// <param name="release">Makes names unique, because the shop has the data of earlier captures.</param>
internal sealed class OwnerCapture(ShopClient admin, string release)
{
    private const string ImportHeadings = "Title,Price,Picture,Wood";

    private int _table;
    private int _desk;
    private int _stool;

    /// <summary>The times of the changes that store something for Undo, the latest first.</summary>
    public List<DateTime> Undoable { get; } = [];

    /// <summary>The questions for <see cref="ShopReader"/> that show the results.</summary>
    public string[] Questions =>
        [
            $"history {_table} Description",
            $"notes {_stool}",
            "form /admin/account",
            $"import {ImportHeadings};Rack,12.00,/pictures/mug.svg,Ash",
            $"shop /storefront/v1/products?category={Escape("Desks")}",
        ];

    public async Task WorkAsync()
    {
        await SendBatchAsync();
        await NoteDealsAsync();
        // The history gets entries with a changed and with an unchanged description.
        await ChangeAsync(_table, new { price = "450.00" });
        await ChangeAsync(_table, new { description = "Seats **eight**.\n- oiled\n- extendable" });
        // The questions read English pages. Without a choice, the account has no language.
        await admin.SaveFormAsync("/admin/account", ("language", "en"), ("zone", "Asia/Tokyo"));
        await ImportSheetAsync();
        await RecordAsync(ImportShopAsync);

        await ArrangeAsync("/admin/front/categories", $"handler=Move&id={Escape("Stools")}&to=0");
        await RecordAsync(() => RenameCategoryAsync("Stools", "Seats"));
        await ArrangeAsync("/admin/products/attributes", $"handler=Move&id={Escape("Period")}&to=0");
        await ArrangeAsync("/admin/products/attributes", $"handler=Filter&id={Escape("Period")}&isFilter=true");
        await RecordAsync(() => admin.SaveFormAsync($"/admin/products/attribute?name={Escape("Period")}", ("to", Name("Era"))));
    }

    /// <summary>Changes several products at once, for the events of such a change.</summary>
    public async Task ChangeManyAsync()
    {
        await RenameCategoryAsync("Desks", "Tables");
        await RecordAsync(StartSaleAsync);
    }

    private string Name(string text) => $"{text} {release}";

    private string Escape(string text) => Uri.EscapeDataString(Name(text));

    private Task<string> ChangeAsync(int id, object values) => admin.SendAsync(HttpMethod.Patch, $"/api/v2/products/{id}", values);

    private async Task SendBatchAsync()
    {
        object[] items = [Describe("Table", "1960s"), Describe("Desk", "1970s"), Describe("Stool", "1980s")];
        var results = JsonNode.Parse(await admin.SendAsync(HttpMethod.Post, "/api/v2/products/batch", new { items }))!["items"]!;
        _table = (int)results[0]!["id"]!;
        _desk = (int)results[1]!["id"]!;
        _stool = (int)results[2]!["id"]!;

        object Describe(string kind, string period) =>
            new
            {
                sku = $"{kind}-{release}",
                title = Name(kind),
                description = $"A Danish {kind} from Århus.",
                price = "480.00",
                category = Name($"{kind}s"),
                attributes = new Dictionary<string, string[]> { ["Material"] = ["Teak", "Brass; aged"], [Name("Period")] = [period] },
            };
    }

    private async Task NoteDealsAsync()
    {
        await ChangeAsync(_desk, new { reserved = true });
        await NoteAsync(_desk, ("privateNote", "For Zoë,\nuntil Friday"), ("reservedOn", "2026-12-24"), ("agreedPrice", "410.50"));
        await NoteAsync(_stool, ("privateNote", "Ask Mr. Dvořák"));
        await ChangeAsync(_stool, new { soldOut = true });
        await NoteAsync(_stool, ("privateNote", "Paid in cash"), ("soldOn", "2026-11-30"), ("soldFor", "395.00"));

        Task NoteAsync(int id, params (string, string)[] values) => admin.SaveFormAsync($"/admin/products/{id}/note", values);
    }

    /// <summary>The confirmation of a preview stores its choices for the next file.</summary>
    private async Task ImportSheetAsync()
    {
        var text = $"{ImportHeadings}\n{Name("Shelf")},90.00,/pictures/mug.svg,Oak";
        var upload = await admin.OpenFormAsync("/admin/products/import", ("text", text), ("meaning-3", "attribute"));
        await admin.SaveAsync(await admin.ContinueAsync(upload, "#import"));
    }

    /// <summary>Imports this shop's ZIP with another tagline, page and product.</summary>
    private async Task ImportShopAsync()
    {
        await using var download = new ZipArchive(new MemoryStream(await admin.DownloadShopAsync()));
        await using var json = await download.GetEntry("shop.json")!.OpenAsync();
        var shop = (await JsonNode.ParseAsync(json))!;
        shop["settings"]!["tagline"] = Name("Imported by");
        shop["pages"]![0]!["text"] = Name("Imported by");
        (string Name, string Text)[] files =
        [
            ("shop.json", shop.ToJsonString()),
            ("products.csv", $"id,title,image,visible,revision\n9000,{Name("Bench")},/pictures/mug.svg,yes,1-{release}\n"),
        ];

        using var zip = new MemoryStream();
        await using (var archive = new ZipArchive(zip, ZipArchiveMode.Create, leaveOpen: true))
        {
            foreach (var (name, text) in files)
            {
                await using var entry = await archive.CreateEntry(name).OpenAsync();
                await entry.WriteAsync(Encoding.UTF8.GetBytes(text));
            }
        }

        var preview = ShopForm.Find(await admin.PreviewShopAsync(zip.ToArray()), ShopClient.ShopImport, "#import");
        await admin.SaveAsync(preview.With(("replacesSettings", "true"), ("replacesPages", "true")));
    }

    private async Task ArrangeAsync(string page, string query)
    {
        var form = await admin.FindFormAsync(page, ":has([data-featured])");
        await admin.SaveAsync(form with { Action = $"{page}?{query}" });
    }

    private Task RenameCategoryAsync(string from, string to) =>
        admin.SaveFormAsync($"/admin/products/category?category={Escape(from)}", ("name", Name(to)));

    private async Task StartSaleAsync()
    {
        var selection = (await admin.OpenListFormAsync("/admin/products/change")).With(("id", $"{_table}"), ("id", $"{_desk}"));
        var form = await admin.ContinueAsync(selection, ":has([name=priceBy])");
        form = form.With(("priceDirection", "lower"), ("priceBy", "10"), ("sale", "true"), ("step", "preview"));
        var preview = await admin.ContinueAsync(form, ":has([name=seen])");
        await admin.SaveAsync(preview.With(("step", "apply")));
    }

    private async Task RecordAsync(Func<Task> change)
    {
        var start = DateTime.UtcNow;
        await change();
        var changes = await admin.GetJsonAsync($"/api/v2/changes?since={start:O}");
        Undoable.Insert(0, (DateTime)changes["items"]![0]!["changedAt"]!);
    }
}
