using System.Globalization;
using Admin.Importing.Columns;
using Admin.Importing.Planning;
using CsCheck;
using ProductPlatform.Catalogue;
using ProductPlatform.Fixtures.Typing;

namespace ProductPlatform.UnitTests.Spreadsheets;

/// <summary>Writes a catalogue in the layouts of shops and suppliers. The import must give it back, or ask what it can't know.</summary>
public sealed class PriceListPropertyTests
{
    private static readonly Gen<Piece[]> Catalogue = Gen.Select(
        Gen.Int[5, 400].Select(tens => 10m * tens),
        Gen.OneOf(0, 0, 10, 20, 25, 50),
        Gen.OneOf(0, 0, 0, -1, 1),
        Gen.OneOf(0, 1, 1, 1, 9),
        Gen.Int[1, 28],
        (regular, percent, timing, stock, day) => new Piece(regular, percent, timing, stock, day)
    ).Array[1, 8];

    private static readonly Gen<Layout> Layouts = Gen.Select(
        Gen.OneOf(PriceListLayouts.Prices),
        Gen.OneOf(PriceListLayouts.Stocks),
        Gen.OneOf("en-US", "de-DE", "fr-CA").Select(CultureInfo.GetCultureInfo),
        Gen.Bool,
        (prices, stock, culture, isReversed) => new Layout([.. prices, .. stock], culture, isReversed)
    );

    [Fact]
    public void With_true_answers_the_import_gives_the_catalogue_back() =>
        Gen.Select(Catalogue, Layouts)
            .ForAll(
                sample =>
                {
                    var (pieces, layout) = sample;
                    var columns = layout.IsReversed ? [.. layout.Columns.Reverse()] : layout.Columns;
                    var table = Write(pieces, columns, layout.Culture);

                    var plan = Answer(table, columns);

                    var hasDates = columns.Any(column => column.IsDate);
                    var expected = pieces.Select(piece => (piece.GetPricing(hasDates), IsSoldOut: piece.Stock == 0));
                    var imported = plan.Products.Select(draft => (draft.Content.Details.GetPricing(), draft.Content.Display.SoldOut));
                    Assert.True(expected.SequenceEqual(imported), $"{table}\ngives {string.Join(", ", imported)}");
                },
                count: 1000
            );

    private static string Write(Piece[] pieces, ListColumn[] columns, CultureInfo culture) =>
        string.Join(
            '\n',
            pieces
                .Select((piece, index) => columns.Select(column => column.Write(piece, culture)).Prepend($"Piece {index}"))
                .Prepend(columns.Select(column => column.Heading).Prepend("Title"))
                .Select(cells => string.Join('|', cells))
        );

    /// <summary>The owner chooses her column of the stock if the preview has none, and answers each question by what she has written.</summary>
    private static ImportPlan Answer(string table, ListColumn[] columns)
    {
        var plan = Tables.Plan(table);
        if (Array.FindIndex(columns, column => column.IsStock) is var stock && !plan.Table.Map.Uses.IsUsed(stock + 1))
            plan = plan.Choose(table, stock + 1, columns[stock].Truths[0]);

        for (var asked = 0; plan.Questions is [var question, ..]; asked++)
        {
            var answer = question.Answers.FirstOrDefault(answer => IsTrue(answer.Choices, columns));
            Assert.True(answer is not null && asked < 5, $"{table}\nhas no true answer to: {question.Text}");
            plan = plan.Answer(table, answer);
        }

        return plan;
    }

    private static bool IsTrue(ImportChoices answer, ListColumn[] columns) =>
        (answer.DateOrder is null || columns.Any(column => column.Order == answer.DateOrder))
        && (answer.DecisiveStock is not { } stock || columns[stock - 1].IsStock)
        && answer.Meanings.All(meaning =>
            !meaning.Value.HasWords
            && columns[meaning.Key - 1].Truths.DefaultIfEmpty(Destination.Unused).Contains(meaning.Value.Destination)
        );

    private sealed record Layout(ListColumn[] Columns, CultureInfo Culture, bool IsReversed);
}

/// <param name="Timing">-1 if the sale has ended, 1 if it hasn't begun, and otherwise 0. It counts only in a list with dates.</param>
/// <param name="Day">The day of the month in the dates.</param>
internal sealed record Piece(decimal Regular, int Percent, int Timing, int Stock, int Day)
{
    internal decimal Reduced => Regular * (100 - Percent) / 100;

    /// <summary>Today is 15 June 2026.</summary>
    internal DateOnly Start => new(2026, 5 + (2 * Math.Max(Timing, -1)), Day);

    internal DateOnly End => Start.AddMonths(2);

    internal Pricing GetPricing(bool hasDates) => Percent > 0 && (Timing == 0 || !hasDates) ? new(Reduced, Regular) : new(Regular);
}
