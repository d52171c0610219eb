using CsCheck;
using ProductPlatform.Fixtures.Typing;

namespace ProductPlatform.SystemTests.Sequences;

/// <summary>
/// Sends generated actions for two equal products, and changes them between opening and sending a form. The test computes no price: it
/// compares the products with each other, with their past, and with what the owner meant.
/// </summary>
public sealed class PriceSequenceTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    private const int Count = 8;
    private const int Length = 30;

    private static readonly Step[][] Sequences = Gen.Select(
            Gen.Int[0, PriceWriter.All.Length - 1],
            Gen.Int[6, 14],
            Gen.Int[0, 3],
            (writer, tens, chance) => new Step(PriceWriter.All[writer], 10 * tens, IsOvertaken: chance == 0)
        )
        .Array[Length]
        .Draw(Count);

    public static TheoryData<int> Numbers => [.. Enumerable.Range(0, Count)];

    [Theory]
    [MemberData(nameof(Numbers))]
    public async Task The_prices_are_those_that_the_owner_chose(int sequence)
    {
        using var quiet = await PricedPiece.AddAsync(dashboard, 100);
        using var busy = await PricedPiece.AddAsync(dashboard, 100);
        List<string> log = [];
        foreach (var step in Sequences[sequence])
        {
            var failure = await Record.ExceptionAsync(async () =>
            {
                var outcome = await RunAsync(quiet, step, () => Task.CompletedTask);
                log.Add($"{step}: {outcome}");

                // A change of other fields alters no outcome, and stays.
                var other = new { title = $"{busy.Name} {log.Count}", visible = log.Count % 2 == 0 };
                Assert.Equal(outcome, await RunAsync(busy, step, () => busy.PatchAsync(other)));
                var product = await busy.ReadAsync();
                Assert.Equal((other.title, other.visible), (product.Title, !product.IsHidden));
            });
            Assert.True(failure is null, $"{string.Join('\n', log)}\nAt {step}: {failure}");
        }
    }

    private static async Task<(Offer, string?, string?)> RunAsync(PricedPiece piece, Step step, Func<Task> meanwhile)
    {
        var before = await piece.ReadOfferAsync();
        var form = await step.Writer.OpenAsync(piece, step.Number);
        Assert.Equal(before, await piece.ReadOfferAsync());
        await meanwhile();
        if (step.IsOvertaken)
        {
            // The program's former price isn't always higher. No earlier price has these decimal places.
            await piece.PatchAsync(new { price = step.Number + piece.Past.Count / 10_000m, formerPrice = 100 });
            before = await piece.ReadOfferAsync();
        }

        var earlier = piece.Past.ConvertAll(entry => (entry.Offer.Price, entry.Offer.Former));
        await piece.SendAsync(form);
        var after = await piece.ReadOfferAsync();

        var intent = step.IsOvertaken ? Intent.Keep : step.Writer.Intent;
        if (intent == Intent.Keep)
            Assert.Equal((before.Price, before.Former), (after.Price, after.Former));
        if (intent == Intent.SetPrice)
            Assert.Equal(step.Number, after.Price);
        if (intent is Intent.SetPrice or Intent.ChangeWithoutSale && before.Struck is null)
            Assert.Null(after.Struck);
        if (intent == Intent.GoBack)
            Assert.Contains((after.Price, after.Former), earlier);
        Assert.False(after is { SoldOut: true, Reserved: true });

        var product = await piece.ReadAsync();
        return (after, product.Description, product.Category);
    }

    /// <param name="IsOvertaken">Whether a program changes the prices while the form is open.</param>
    private sealed record Step(PriceWriter Writer, int Number, bool IsOvertaken);
}
