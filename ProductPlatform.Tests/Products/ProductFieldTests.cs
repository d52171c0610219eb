using System.Net;
using System.Text;
using Admin.Data.Products;
using Admin.Importing.Fields;

namespace ProductPlatform.Tests.Products;

/// <summary>Follows each field of the list of fields through the platform. A new text or number is tested without a change here.</summary>
public sealed class ProductFieldTests(CatalogueFixture catalogue) : IClassFixture<CatalogueFixture>
{
    public static TheoryData<string> Names =>
        [.. ProductField.Content.Where(content => content is not FlagField).Select(content => content.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task A_field_is_edited_kept_recorded_undone_exported_imported_and_copied_to_Main(string name)
    {
        var field = ProductField.Content.Single(content => content.Name == name);
        var first = CreateValue(field, 1);
        var second = CreateValue(field, 2);
        var third = CreateValue(field, 3);

        var added = await catalogue.AddAsync(field is FormerPriceField ? [(name, first), ("price", "1")] : [(name, first)]);
        var form = await catalogue.Staff.ReadAsync($"/admin/products/{added.Id}");
        // The place on the home page is changed on a page of its own.
        Assert.Equal(field is not FeaturedField, form.Contains($"name=\"{name}\"", StringComparison.Ordinal));
        Assert.Contains(first, form, StringComparison.Ordinal);
        await AssertStoredAsync(first);

        await PutAsOldClientAsync(added);
        await AssertStoredAsync(first);

        await catalogue.SaveAsync(added, (name, second));
        var conflict = await catalogue.SaveAsync(added, (name, third));
        var difference = conflict.Split("class=\"differs\"")[1].Split("</tr>")[0];
        Assert.All([second, third], value => Assert.Contains(value, difference, StringComparison.Ordinal));
        await AssertStoredAsync(second);
        var history = await catalogue.Staff.ReadAsync($"/admin/products/{added.Id}/history");
        Assert.Matches($"(?s)<del>.*{first}.*</del> <ins>.*{second}.*</ins>", history);

        await catalogue.UndoAsync(added.Id);
        await AssertStoredAsync(first);

        var export = await catalogue.Staff.Http.GetStringAsync("/admin/products/export?format=csv&columns=all");
        await ImportSteps.ImportAsync(catalogue.Staff, Encoding.UTF8.GetBytes(EditExport(export, added.Id, name, third)));
        await AssertStoredAsync(third);

        async Task AssertStoredAsync(string expected)
        {
            var stored = (await catalogue.ReadAsync(added.Id)).Content;
            Assert.Equal(expected, field.Format(stored));
            Assert.Equal(stored, await catalogue.ReadCopyAsync(added.Id));
        }
    }

    private static string CreateValue(ContentField field, int number) =>
        field switch
        {
            AmountField => $"777{number}.50",
            FeaturedField => $"555{number}",
            NumberField => $"{number}",
            ImageField or LinkField or GalleryField => $"https://example.com/{field.Name}{number}",
            _ => $"{field.Name}-{number}",
        };

    /// <summary>Returns the headings of an export and the line of one product, in which one cell is replaced.</summary>
    private static string EditExport(string export, int id, string heading, string value)
    {
        var lines = export.Split("\r\n");
        var cells = lines.Single(line => line.StartsWith($"{id},", StringComparison.Ordinal)).Split(',');
        cells[lines[0].Split(',').IndexOf(heading)] = value;
        return $"{lines[0]}\r\n{string.Join(',', cells)}";
    }

    private async Task PutAsOldClientAsync(Product product)
    {
        using var client = catalogue.Dashboard.App.NewClient();
        client.DefaultRequestHeaders.Authorization = new(
            "Bearer",
            await catalogue.Dashboard.AddTokenAsync(catalogue.Staff.User!, "products:write")
        );
        using var response = await client.PutAsJsonAsync(
            $"/api/products/{product.Id}",
            new { title = product.Title, image = product.Image }
        );

        Assert.Equal(HttpStatusCode.Accepted, response.StatusCode);
        Assert.Equal(
            $$"""{"id":{{product.Id}},"title":"{{product.Title}}","image":"{{product.Image}}","likes":0}""",
            await response.Content.ReadAsStringAsync()
        );
    }
}
