using System.Globalization;
using Admin.Importing.Columns;
using Admin.Importing.Planning;
using static ProductPlatform.UnitTests.Spreadsheets.Tables;

namespace ProductPlatform.UnitTests.Spreadsheets;

/// <summary>Tests when the preview asks, and what the user can change.</summary>
public sealed class QuestionTests
{
    [Theory]
    [InlineData("Title|List price|Discount %|Final price\nA|100|20|80", "80 100")]
    [InlineData("Title|UVP|Rabatt|Preis\nA|100|20%|80", "80 100")]
    [InlineData("Title|Price after discount|Discount\nA|80|20%", "80 ")]
    [InlineData("Title|Price|Discount %\nA|100|$5", "95 100")]
    [InlineData("Title|Price|Discount amount|Discount percent|Discount to\nA|100||20|2024-01-31", "100 ")]
    [InlineData("Title|Price|Discount amount|Discount percent|Discount to\nA|100|15||0000-00-00", "85 100")]
    [InlineData("Title|Price|Stock|Sold\nA|5|9|1", "5 ")]
    [InlineData("Title|Price|Status|Quantity\nA|5|Reserved|0", "5 ")]
    [InlineData("Type|Naam|Op voorraad?|Actieprijs|Reguliere prijs|Einddatum actieprijs\nsimple|A|0|8|10|2030-01-01", "8 10 sold")]
    public void A_file_that_says_enough_raises_no_question(string table, string result)
    {
        var plan = Plan(table);

        Assert.Empty(plan.Questions);
        Assert.Equal(result, Describe(plan));
    }

    [Theory]
    [InlineData("Title|Price|Discount\nA|100|20", "80 100,80 100,100 ")]
    [InlineData("Title|Cost price|Discount|Retail price\nA|60|40%|100", "60 100,100 ")]
    [InlineData("Title|Price|Discount amount|Discount percent\nA|100|15|20", "80 100,85 100")]
    [InlineData("Title|Price|Sale price\nA|100|119", "119 ,100 ")]
    [InlineData("Title|Price London|Price Leeds\nA|5|7", "5 ,7 ")]
    [InlineData("Title|Price|Sale price|Sale ends\nA|100|80|3/9/2026", "80 100,100 ")]
    [InlineData("Title|Price|Status|Stock\nA|5|Available|0", "5  sold,5 ")]
    public void Each_answer_ends_its_question_and_outlasts_another_choice(string table, string results)
    {
        var plan = Plan(table);

        var answered = Assert.Single(plan.Questions).Answers.Select(answer => plan.Answer(table, answer)).ToList();

        var updated = answered.ConvertAll(other => other.Choose(table, 0, Destination.Title));
        Assert.All(answered.Concat(updated), other => Assert.Empty(other.Questions));
        Assert.Equal(results, string.Join(',', updated.Select(Describe)));
    }

    [Fact]
    public void The_preview_asks_before_a_quantity_makes_everything_sold_out()
    {
        const string table = "Title|Qty\nChair|0\nTable|0\nLamp|0";
        var plan = Plan(table);

        Assert.Equal([3, 0], Assert.Single(plan.Questions).Answers.Select(answer => plan.Answer(table, answer).SoldOut));
    }

    [Fact]
    public void Another_choice_does_not_answer_a_question()
    {
        const string table = "Title|Price|Discount\nA|100|20";

        Assert.Single(Plan(table).Choose(table, 0, Destination.Title).Questions);
    }

    [Theory]
    [InlineData("Title|Price|Discount\nA|100|20%", "column-discount", "", "100 ")]
    [InlineData("Title|Price|Discount %\nA|200|20", "meaning-2", "amount", "180 200")]
    [InlineData("Title|Price|Sale price\nA|100|80", "column-salePrice", "", "100 ")]
    [InlineData("Title|Price|Winter\nA|100|80", "column-salePrice", "2", "80 100")]
    [InlineData("Title|Price|Sale price|Sale ends\nA|100|80|2020-01-01", "meaning-3", "unused", "80 100")]
    [InlineData("Title|Price|Stock\nA|5|1", "meaning-2", "sold", "5  sold")]
    [InlineData("Title|Price|Stock\nA|5|0", "meaning-2", "unused", "5 ")]
    public void Each_guess_can_be_changed_or_switched_off(string table, string name, string value, string result) =>
        Assert.Equal(result, Describe(Plan(table).Send(table, (name, value))));

    [Fact]
    public void A_date_that_cannot_be_read_is_named()
    {
        var plan = Plan("Title|Price|Sale price|Sale ends\nA|9|7|soon");

        Assert.Equal("9 ", Describe(plan));
        Assert.Contains("“soon”", Assert.Single(plan.Lines[0].Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public void WooCommerce_in_another_language_hides_its_drafts_or_asks()
    {
        var dutch = Plan("Type|SKU|Naam|Gepubliceerd|Reguliere prijs|Hoofd\nvariable|T|Trui|-1||\nvariation|S|Trui - S|1|40|T");

        Assert.Equal((true, 40), (Assert.Single(dutch.Products).IsHidden, dutch.SingleDetails().Price));
        Assert.Equal(2, Assert.Single(Plan("Type|Name|Julkaistu\nsimple|A|-1").Questions).Column);
    }

    private static string Describe(ImportPlan plan)
    {
        var content = Assert.Single(plan.Products).Content;
        var state = content.Display.SoldOut ? " sold" : "";
        return string.Create(CultureInfo.InvariantCulture, $"{content.Details.Price:0.##} {content.Details.FormerPrice:0.##}{state}");
    }
}
