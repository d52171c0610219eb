using System.Text;
using Admin.Importing.Formats;
using Admin.Importing.Planning;
using Admin.Importing.Spreadsheets;
using CsCheck;
using ProductPlatform.Catalogue;
using ProductPlatform.Fixtures.Typing;

namespace ProductPlatform.UnitTests.Spreadsheets;

/// <summary>Exports notes, reservations and sales, and imports them.</summary>
public sealed class PrivateColumnTests
{
    private static readonly Gen<string?> Notes = Gen.OneOf<string>("=|\"|,|;|\n|<b>|&amp;|😀|sold|yes|007|3/9/2026|Jansen".Split('|'))
        .Array[0, 4]
        .Select(parts => TextRule.Clean(string.Concat(parts)));

    private static readonly Gen<(Availability State, PrivateValues Values)> Pieces = Gen.Select(
        Gen.Enum<Availability>(),
        Notes,
        Gen.Int[0, 9000].Select(days => new DateTime(2001, 1, 1, 12, 0, 0, DateTimeKind.Utc).AddDays(days)).Nullable(),
        Gen.Int[0, 900_000].Select(cents => cents / 100m).Nullable(),
        (state, note, start, price) => (state, new PrivateValues(note, new Deal(null, null, price).WithStart(state, start)))
    );

    [Theory]
    [InlineData("csv")]
    [InlineData("xlsx")]
    public async Task An_export_gives_another_shop_the_same_values_and_changes_nothing_here(string format)
    {
        foreach (var pieces in Pieces.Array[1, 5].Draw(100))
        {
            var products = pieces.Select((piece, index) => Create(index + 1, piece.State, piece.Values)).ToArray();
            var file = await ExportAsync(format, products);

            var here = Plans.Create(file, new KnownProducts(products), Plans.Preview);
            var elsewhere = Plans.Create(file, new KnownProducts([]), Plans.Preview);

            Assert.All(here.Lines, line => Assert.Equal(RowOutcome.Unchanged, line.Outcome));
            Assert.Equal(pieces.Any(piece => piece.Values != PrivateValues.None), here.Warnings.Count > 0);
            Assert.Empty(here.Questions.Concat(elsewhere.Questions));
            Assert.Equal(
                products.Select(product => (product.Content, product.Private)),
                elsewhere.Products.Select(draft => (draft.Content, draft.Private))
            );
        }
    }

    [Fact]
    public void A_date_of_a_sale_marks_a_new_piece_as_sold_and_an_unclear_one_is_not_guessed()
    {
        var file = "Title;Price;Sold on;Sold for\nDesk;900;28.11.2026;850\nLamp;90;;\nChair;50;3/4/2026;40\nTray;20;;15";

        var plan = Plans.Create(Encoding.UTF8.GetBytes(file), new KnownProducts([]), Plans.Preview);

        Assert.Equal(
            [(true, "2026-11-28", 850m, false), (false, "", null, false), (true, "", 40m, true), (false, "", (decimal?)null, true)],
            plan.Lines.Select(line =>
                (
                    line.After.Content.Display.SoldOut,
                    $"{line.After.Private.Deal.SoldAt:yyyy-MM-dd}",
                    line.After.Private.Deal.Price,
                    line.Doubt is not null
                )
            )
        );
    }

    private static ProductSnapshot Create(int id, Availability state, PrivateValues values) =>
        new(
            id,
            new ProductContent($"Desk {id}", $"/{id}.jpg") { Details = new() { Price = 10 * id } }.With(state),
            isHidden: false,
            likes: 0
        )
        {
            Version = 1,
            CreatedAt = DateTime.UnixEpoch,
            Private = values,
        };

    private static async Task<byte[]> ExportAsync(string format, ProductSnapshot[] products)
    {
        var shop = ShopIdentity.Default with { SinglePieces = true };
        var columns = (await ExportColumns.FindAsync(AsyncEnumerable.Empty<ProductAttributes>(), shop, default)).WithPrivateValues(
            shop,
            hasNotes: false
        );
        using var file = new MemoryStream();
        var rows = products.Select(columns.GetCells).Prepend([.. columns.GetHeadings()]).ToAsyncEnumerable();
        var lines = products.Select(columns.GetTexts).ToAsyncEnumerable();
        await (
            format == "csv"
                ? Csv.WriteAsync(file, columns.GetHeadings(), lines, default)
                : WorkbookWriter.WriteAsync(file, "products", rows, default)
        );
        return file.ToArray();
    }
}
