using System.Text;
using Admin.Data.Products;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace ProductPlatform.Tests.Spreadsheets;

/// <summary>Tests the import of files from different spreadsheet programs.</summary>
public sealed class ImportTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    [Fact]
    public async Task Importing_an_export_with_any_line_endings_changes_nothing()
    {
        var title = $"{Guid.NewGuid():N} a\r\nb\rc\nd\u2028e\u2029f\u0085g\u000ch;=1+1";
        var product = await AddAsync(title);
        using var visitor = await dashboard.VisitAsSuperuserAsync();
        using var export = await visitor.GetAsync($"/admin/products/export?format=csv&q={title[..32]}");

        var message = await ImportSteps.ImportAsync(visitor, await export.Content.ReadAsByteArrayAsync());

        Assert.Contains("1 unchanged.", message, StringComparison.Ordinal);
        Assert.Equal(
            title,
            (await dashboard.QueryAsync(db => db.Products.AsNoTracking().SingleAsync(found => found.Id == product.Id))).Title
        );
    }

    [Fact]
    public async Task A_title_with_a_carriage_return_is_found_again()
    {
        var word = Guid.NewGuid().ToString("N");
        await AddAsync($"Old\r\n{word}");
        var file = Encoding.UTF8.GetBytes($"Name,Price\n\"Old\r\n{word}\",\n\"New\r\n{word}\",5\n");
        using var visitor = await dashboard.VisitAsSuperuserAsync();

        Assert.Contains("1 product added", await ImportSteps.ImportAsync(visitor, file), StringComparison.Ordinal);
        Assert.Contains("2 unchanged", await ImportSteps.PreviewAsync(visitor, file), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Importing_an_export_of_an_earlier_version_changes_nothing()
    {
        var word = Guid.NewGuid().ToString("N");
        var (mug, pipe, song) = (
            await AddAsync($"'tis a mug {word}"),
            await AddAsync($"''pipe {word}"),
            await AddAsync($"Rock,'-n' {word}")
        );
        using var visitor = await dashboard.VisitAsSuperuserAsync();
        var file = $"""
            id,title,image,likes
            {mug.Id},''tis a mug {word},i,0
            {pipe.Id},''pipe {word},i,0
            {song.Id},"Rock,'-n' {word}",i,0
            """;

        Assert.Contains("3 unchanged", await ImportSteps.PreviewAsync(visitor, file), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("'@' key mug")]
    [InlineData("Rock,'-n'-roll")]
    [InlineData("Sizes;'+2")]
    [InlineData("''quoted''")]
    public async Task Apostrophes_in_files_of_other_programs_are_kept(string start)
    {
        var title = $"{start} {Guid.NewGuid():N}";
        using var visitor = await dashboard.VisitAsSuperuserAsync();

        await ImportSteps.ImportAsync(visitor, Encoding.UTF8.GetBytes($"title,image\n\"{title}\",i\n"));

        Assert.Equal(1, await dashboard.QueryAsync(db => db.Products.CountAsync(product => product.Title == title)));
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("Mugs", false)]
    public async Task An_import_is_described_as_new_prices_only_if_it_changed_nothing_else(string category, bool onlyPrices)
    {
        var (first, second) = (await AddAsync($"{Guid.NewGuid():N}"), await AddAsync($"{Guid.NewGuid():N}"));
        using var visitor = await dashboard.VisitAsSuperuserAsync();
        await ImportSteps.ImportAsync(visitor, Encoding.UTF8.GetBytes($"id,price,category\n{first.Id},5,\n{second.Id},6,{category}\n"));

        var page = await visitor.ReadAsync($"/admin/changes?who={visitor.User!.UserName}&kind=Products");

        Assert.Equal(onlyPrices, page.Contains("Import: 2 prices changed", StringComparison.Ordinal));
    }

    public static TheoryData<string, string> Dialects =>
        new()
        {
            { "a semicolon", "title;image\r\n{0};i\r\n" },
            { "a semicolon that the file names", "sep=;\r\ntitle;image\r\n{0};i\r\n" },
            { "empty columns at the end", "title,image,,\r\n{0},i,,\r\n,,,\r\n" },
            { "empty cells in a line only", "title,image\r\n{0},i,,\r\n" },
            { "a vertical bar", "title|image\r\n{0}|i\r\n" },
            { "a carriage return alone", "title,image\r{0},i\r" },
        };

    [Theory]
    [MemberData(nameof(Dialects))]
    public async Task Different_separators_and_line_endings_are_supported(string what, string file)
    {
        var title = $"{what} {Guid.NewGuid():N}";
        using var visitor = await dashboard.VisitAsSuperuserAsync();

        var message = await ImportSteps.ImportAsync(visitor, Encoding.UTF8.GetBytes(file.Replace("{0}", title, StringComparison.Ordinal)));

        Assert.Contains("1 product added.", message, StringComparison.Ordinal);
        Assert.True(await dashboard.QueryAsync(db => db.Products.AnyAsync(product => product.Title == title && product.Image == "i")));
    }

    [Fact]
    public async Task Tab_separated_UTF_16_text_is_supported()
    {
        var title = $"Käse 🧀, \"alt\" {Guid.NewGuid():N}";
        using var visitor = await dashboard.VisitAsSuperuserAsync();

        var message = await ImportSteps.ImportAsync(
            visitor,
            [
                .. Encoding.Unicode.Preamble,
                .. Encoding.Unicode.GetBytes($"title\timage\r\n\"{title.Replace("\"", "\"\"", StringComparison.Ordinal)}\"\ti\r\n"),
            ]
        );

        Assert.Contains("1 product added", message, StringComparison.Ordinal);
        Assert.True(await dashboard.QueryAsync(db => db.Products.AnyAsync(product => product.Title == title)));
    }

    [Theory]
    [InlineData("title,image\r\nt,i,more\r\n", "There are 3 values for 2 columns.")]
    [InlineData("title,image,likes\r\nt,i\r\n", "There are 2 values for 3 columns.")]
    public async Task A_file_that_cannot_be_read_without_data_loss_is_rejected(string file, string reason)
    {
        using var visitor = await dashboard.VisitAsSuperuserAsync();

        Assert.Contains(reason, await ImportSteps.PreviewAsync(visitor, Encoding.UTF8.GetBytes(file)), StringComparison.Ordinal);
    }

    private async Task<Product> AddAsync(string title)
    {
        Product product = null!;
        await dashboard.WithAsync(async services =>
            product = await services.GetRequiredService<ProductStore>().CreateAsync(new(title, "i"), 0, "seed", CancellationToken.None)
        );
        return product;
    }
}
