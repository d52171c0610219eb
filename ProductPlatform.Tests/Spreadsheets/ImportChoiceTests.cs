using System.Net;
using System.Text;
using Admin.Data.Products;
using Admin.Importing.Spreadsheets;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.Catalogue;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Spreadsheets;

/// <summary>Tests the answers and choices of an import: in the preview, in the next file, and from a program.</summary>
public sealed class ImportChoiceTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    private const string Hides = "visible:yes=tak:no=nie";

    private readonly string _word = "w" + Guid.NewGuid().ToString("N");

    [Fact]
    public async Task A_weekly_list_asks_once_and_only_its_importer_gets_the_choices()
    {
        using var owner = await dashboard.VisitAsSuperuserAsync();
        using var colleague = await dashboard.VisitAsSuperuserAsync();
        byte[] List(string title, Encoding encoding) => encoding.GetBytes($"Nazwa;Pokaż\n{_word} {title};tak\n{_word} szkic {title};nie\n");
        var polish = TextEncodings.Find("windows-1250")!;
        var first = await ImportSteps.PreviewAsync(owner, List("łyżka żółta", polish));
        Assert.Contains("its encoding is uncertain", first, StringComparison.Ordinal);
        Assert.Equal(302, await ConfirmAsync(owner, first, ("encoding", "windows-1250"), ("meaning-1", Hides)));

        var second = await ImportSteps.PreviewAsync(owner, List("złota świeca", polish));

        Assert.Contains("Your choices for the last file", second, StringComparison.Ordinal);
        Assert.Equal(302, await ConfirmAsync(owner, second));
        Assert.Equal(["łyżka żółta", "szkic łyżka żółta hidden", "złota świeca", "szkic złota świeca hidden"], await ReadAsync());
        Assert.Contains("data-question", await ImportSteps.PreviewAsync(colleague, List("misa", polish)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_remembered_encoding_does_not_apply_to_a_file_in_UTF_8()
    {
        using var owner = await dashboard.VisitAsSuperuserAsync();
        var first = await ImportSteps.PreviewAsync(owner, Encoding.Latin1.GetBytes($"Title\n{_word} Käse\n"));
        await ConfirmAsync(owner, first, ("encoding", "windows-1252"));

        await ImportSteps.ImportAsync(owner, Encoding.UTF8.GetBytes($"Title\n{_word} Öl\n"));

        Assert.Equal(["Käse", "Öl"], await ReadAsync());
    }

    [Fact]
    public async Task Another_sender_with_the_same_headings_is_asked_for_its_encoding()
    {
        using var owner = await dashboard.VisitAsSuperuserAsync();
        var polish = TextEncodings.Find("windows-1250")!.GetBytes("SKU;Title\nE1;Łyżka żółta, śliwa i świeca\n");
        await ConfirmAsync(owner, await ImportSteps.PreviewAsync(owner, polish), ("encoding", "windows-1250"));

        var french = await ImportSteps.PreviewAsync(owner, Encoding.Latin1.GetBytes("SKU;Title\nE2;Crème brûlée à côté de la fenêtre\n"));

        Assert.Contains("its encoding is uncertain", french, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_cell_that_is_corrected_after_the_import_of_its_export_is_asked_about()
    {
        using var owner = await dashboard.VisitAsSuperuserAsync();
        await ImportSteps.ImportAsync(owner, Encoding.UTF8.GetBytes($"Title,Price\n{_word} chair,29.90"));
        var export = await owner.Http.GetStringAsync($"/admin/products/export?format=csv&q={_word}");
        await ImportSteps.ImportAsync(owner, Encoding.UTF8.GetBytes(export.Replace(",29.90,", ",2990,", StringComparison.Ordinal)));

        var preview = await ImportSteps.PreviewAsync(owner, export);

        Assert.Contains("Have you corrected the file?", preview, StringComparison.Ordinal);
        Assert.Equal(302, await ConfirmAsync(owner, preview, ("later", "undo")));
        Assert.Equal(["chair 29.9"], await ReadAsync());
    }

    [Fact]
    public async Task An_open_question_stops_a_program_and_names_the_argument_that_answers_it()
    {
        using var program = await dashboard.VisitAsSuperuserAsync();
        var text = $"Title,Pokaż\n{_word} a,tak\n{_word} b,nie";
        (string, string)[] request = [("text", text), ("apply", "true"), ("skip", "true")];

        using var refused = await program.PostAsync(ImportSteps.Import, request);

        var error = Assert.Single(PageForm.ReadTexts(await refused.Content.ReadAsStringAsync(), ".flash.error"));
        Assert.All(["“Pokaż”", $"meaning-1={Hides}"], part => Assert.Contains(part, error, StringComparison.Ordinal));
        Assert.Equal(200, await ConfirmAsync(program, await ImportSteps.PreviewAsync(program, text), ("skip", "true")));
        Assert.Empty(await ReadAsync());
        Assert.Equal(302, await program.PostStatusAsync(ImportSteps.Import, [.. request, ("meaning-1", Hides)]));
        Assert.Equal(["a", "b hidden"], await ReadAsync());
    }

    [Fact]
    public async Task A_program_gets_the_plan_of_the_preview_and_loses_a_value_only_on_request()
    {
        using var program = await dashboard.VisitAsSuperuserAsync();
        (string, string)[] request =
        [
            ("text", $"Title,Price,Sale price,Sold out\n{_word} a,100,80,yes\n{_word} b,on request,,no"),
            ("apply", "true"),
        ];

        Assert.Equal(200, await program.PostStatusAsync(ImportSteps.Import, request));
        Assert.Equal(302, await program.PostStatusAsync(ImportSteps.Import, [.. request, ("skip", "true")]));

        Assert.Equal(["a 80 sold", "b"], await ReadAsync());
    }

    [Theory]
    [InlineData("", "chair 95 sold hidden")]
    [InlineData("replace", "chair 95")]
    public async Task An_export_with_an_edited_price_keeps_what_has_happened_since(string later, string expected)
    {
        using var owner = await dashboard.VisitAsSuperuserAsync();
        await ImportSteps.ImportAsync(owner, Encoding.UTF8.GetBytes($"Title,Price\n{_word} chair,90"));
        var export = await owner.Http.GetStringAsync($"/admin/products/export?format=csv&q={_word}");
        var id = await dashboard.QueryAsync(db =>
            db.Products.Where(row => row.Title.StartsWith(_word)).Select(row => row.Id).SingleAsync()
        );
        await dashboard.WithAsync(services =>
            services
                .GetRequiredService<ProductStore>()
                .UpdateAsync(id, new(content => content.With(Availability.SoldOut), "ann") { IsHidden = true }, null, default)
        );

        var preview = await ImportSteps.PreviewAsync(owner, export.Replace(",90.00,", ",95,", StringComparison.Ordinal));

        Assert.Contains("1 product has changed since the export", preview, StringComparison.Ordinal);
        Assert.Equal(302, await ConfirmAsync(owner, preview, ("later", later)));
        Assert.Equal([expected], await ReadAsync());
    }

    [Fact]
    public async Task The_preview_loads_the_photos_of_another_installation_from_there()
    {
        using var owner = await dashboard.VisitAsSuperuserAsync();
        await using var shop = dashboard.Start(("Storefront:Address", "https://second.example"));
        using var second = shop.NewVisitor();
        await second.SignInAsync(owner.User!.UserName!, TestPassword.Text);
        var photo = $"https://first.example/pictures/{PictureName.LargeFile(new string('a', 32))}";

        var preview = await ImportSteps.PreviewAsync(second, $"Title,Picture\n{_word},{photo}");

        Assert.Contains($"<img src=\"{photo}\"", WebUtility.HtmlDecode(preview), StringComparison.Ordinal);
    }

    private static Task<int> ConfirmAsync(Visitor visitor, string preview, params (string, string)[] choices) =>
        visitor.PostStatusAsync(ImportSteps.Import, [("previewed", ImportSteps.Previewed(preview)), ("apply", "true"), .. choices]);

    private async Task<IEnumerable<string>> ReadAsync()
    {
        var products = await dashboard.QueryAsync(db =>
            db.Products.Where(row => row.Title.StartsWith(_word)).OrderBy(row => row.Id).ToListAsync()
        );
        return products.Select(product =>
        {
            string?[] parts =
            [
                product.Title[(_word.Length + 1)..],
                product.Price?.ToString("0.##", System.Globalization.CultureInfo.InvariantCulture),
                product.SoldOut ? "sold" : null,
                product.IsHidden ? "hidden" : null,
            ];
            return string.Join(' ', parts.OfType<string>());
        });
    }
}
