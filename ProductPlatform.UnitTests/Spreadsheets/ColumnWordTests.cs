using ProductPlatform.Catalogue;
using static ProductPlatform.UnitTests.Spreadsheets.Tables;

namespace ProductPlatform.UnitTests.Spreadsheets;

/// <summary>Tests the columns whose words or amounts only the user can explain, also in next week's file.</summary>
public sealed class ColumnWordTests
{
    [Fact]
    public void Each_of_several_unknown_states_is_asked_about()
    {
        const string table = "Title|Tila\nA|Myynnissä\nB|Myyty\nC|Varattu\nD|Luonnos\nE|Myyty\nF|Myyty\nG|Myyty\nH|Myynnissä";
        string[] answers =
        [
            "Available, reserved or sold",
            "“Myynnissä” means available",
            "“Myyty” means sold",
            "“Varattu” means reserved",
            "“Luonnos” means hidden",
        ];

        var plan = answers.Aggregate(Plan(table), (asked, answer) => asked.Answer(table, answer));

        Assert.Equal(0, plan.Questions.Count + plan.Warned);
        Assert.Equal(
            [(Availability.Available, null), (Availability.SoldOut, null), (Availability.Reserved, null), (Availability.Available, true)],
            plan.Products.Take(4).Select(draft => (draft.Content.Display.GetAvailability(), draft.IsHidden))
        );
    }

    [Fact]
    public void A_third_word_keeps_the_meanings_of_the_first_two()
    {
        const string first = "Title|Läge\nA|till salu\nB|avyttrad";
        const string second = first + "\nC|bokad";
        var earlier = Plan(first).Answer(first, "“avyttrad” means sold").Table.ChooseForNextFile();

        var plan = Plan(second, earlier).Answer(second, "“bokad” means reserved");

        Assert.Empty(plan.Questions);
        Assert.Equal(
            [Availability.Available, Availability.SoldOut, Availability.Reserved],
            plan.Products.Select(draft => draft.Content.Display.GetAvailability())
        );
    }

    [Theory]
    [InlineData("new|old", "new|antique", 0)]
    [InlineData("new|old", "new|sold", 1)]
    [InlineData("yes|yes", "yes|no", 1)]
    [InlineData("yes|no", "no|yes", 0)]
    public void A_declined_column_is_asked_about_again_if_it_gets_a_state(string before, string now, int questions)
    {
        static string Write(string words) =>
            "Title|Flag" + string.Concat(words.Split('|').Select((word, index) => $"\nMug {index}|{word}"));
        var earlier = Plan(Write(before)).Answer(Write(before), "No, don’t use it").Table.ChooseForNextFile();

        Assert.Equal(questions, Plan(Write(now), earlier).Questions.Count);
    }

    [Fact]
    public void A_word_among_quantities_is_asked_about_alone()
    {
        const string table = "Title|Stock\nA|3\nB|loppu";

        Assert.Equal(
            [false, true],
            Plan(table).Answer(table, "“loppu” means sold").Products.Select(draft => draft.Content.Display.SoldOut)
        );
        Assert.StartsWith("What does “loppu”", Plan(table).Questions[0].Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_date_can_mean_that_a_piece_is_sold()
    {
        const string table = "Title|Date sold\nA|2026-01-03\nB|\nC|2026-02-14";

        var plan = Plan(table).Answer(table, "Any value means sold");

        Assert.Equal([true, false, true], plan.Products.Select(draft => draft.Content.Display.SoldOut));
    }

    [Theory]
    [InlineData("Price|Jetzt nur\nA|14200|9200\nB|9000|", "Sale price", 9200)]
    [InlineData("Netto|Kunde zahlt\nA|100|119\nB|20|23.80", "Price", 119)]
    public void Amounts_that_follow_the_price_are_asked_about(string columns, string answer, int price)
    {
        var table = $"Title|{columns}";

        var plan = Plan(table).Answer(table, answer);

        Assert.Equal((price, 0), (plan.Products.First().Content.Details.Price, plan.Questions.Count));
    }

    [Fact]
    public void A_rarely_filled_column_is_not_taken_for_the_titles() =>
        Assert.True(Plan("Descrição|Preço|nome\nBandagem|20,24|\nGaze|5,40|\nCreme|8,20|Herbalm").NeedsTitles);

    [Theory]
    [InlineData("C2:C3", "Added Mug, Added Cup", 2)]
    [InlineData("A2:A3", "Added Mug, Variant Mug", 1)]
    public void A_merged_cell_counts_in_each_of_its_rows(string range, string expected, int hidden)
    {
        var parts = new TestWorkbook()
            .Add(TestWorkbook.Rows($"Title\tPrice\tVisible\nMug\t5\tno\n{(range[0] == 'A' ? "" : "Cup")}\t6\t"))
            .BuildParts();
        var merged = $"</sheetData><mergeCells><mergeCell ref='{range}'/></mergeCells>";
        parts["xl/Sheet.xml"] = parts["xl/Sheet.xml"].Replace("</sheetData>", merged, StringComparison.Ordinal);

        var plan = Plans.Create(TestWorkbook.Zip(parts));

        Assert.Equal((expected, hidden), (plan.Describe(), plan.Products.Count(draft => draft.IsHidden == true)));
    }
}
