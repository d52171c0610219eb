using Admin.Api.Dashboard.Products.Importing;
using Admin.Importing.Columns;
using Admin.Importing.Spreadsheets;
using static ProductPlatform.UnitTests.Spreadsheets.Tables;

namespace ProductPlatform.UnitTests.Spreadsheets;

/// <summary>Tests that the values of a column decide whether the import asks about it, whatever its heading is.</summary>
public sealed class ColumnQuestionTests
{
    [Theory]
    [InlineData("Show in shop", "yes", "no")]
    [InlineData("Hide", "no", "yes")]
    [InlineData("Mostrar en tienda", "SI", "NO")]
    [InlineData("Näytä", "kyllä", "ei")]
    [InlineData("product_online", "1", "2")]
    [InlineData("Archived", "", "x")]
    [InlineData("Status", "active", "embargo")]
    [InlineData("Variant shown", "yes", "no")]
    public void A_column_with_two_states_is_asked_about_and_can_hide(string heading, string shown, string hidden)
    {
        var table = $"Title|{heading}\nBowl|{shown}\nVase|{hidden}";
        var plan = Plan(table);

        Assert.Contains($"“{heading}”", Assert.Single(plan.Questions).Text, StringComparison.Ordinal);
        var answered = plan.Answer(table, $"“{hidden}” means hidden");
        Assert.Equal([false, true], answered.Products.Select(draft => draft.IsHidden));
        Assert.Equal(0, answered.Questions.Count + answered.Warned);
    }

    [Theory]
    [InlineData("Show in shop\nA|no\nB|no")]
    [InlineData("Show in shop\nA|0")]
    [InlineData("Lifecycle\nA|current\nB|planned\nC|discontinued")]
    [InlineData("Remark\nA|boxed\nB|signed\nC|sold out")]
    [InlineData("Leeds\nA|12\nB|0\nC|30")]
    [InlineData("Saldo\nA|5\nB|0\nC|-1\nD|>10")]
    [InlineData("Verkauft am\nA|3.1.2026\nB|\nC|14.2.2026")]
    [InlineData("Hinta\nA|12,50 €/kpl\nB|7 €/kpl")]
    [InlineData("Näytä\nA|kyllä\nB|#N/A\nC|ei")]
    public void One_state_a_known_word_a_stock_or_a_date_is_asked_about_too(string column) =>
        Assert.Contains($"“{column.Split('\n')[0]}”", Assert.Single(Plan($"Title|{column}").Questions).Text, StringComparison.Ordinal);

    [Theory]
    [InlineData("Title|Price|Colour\nA|5|red\nB|6|blue\nC|7|green")]
    [InlineData("Title|Price|Vendor|Weight\nA|5|Ann|120\nB|6|Ann|340")]
    [InlineData("Title|Price|Weight\nA|5|0.0\nB|6|\nC|7|0.0")]
    [InlineData("Title|Price|Stock\nA|5|０\nB|6|3")]
    [InlineData("Title|Price|cost\nA|15|8.79\nB|12|7.54")]
    [InlineData("Title|Barcode\nA|4006381333931\nB|4006381333948")]
    [InlineData("Handle|Title|Status|Gift Card|Option1 Value|Variant Grams|Variant Price\na|A|active|FALSE|S|0|5\nb|B|draft|TRUE|M|90|6")]
    [InlineData("Type|Name|Published|Tax status|Sold individually?|Regular price\nsimple|A|1|taxable|0|5\nsimple|B|-1|none|1|6")]
    public void Texts_measures_and_the_switches_of_known_programs_need_no_answer(string table) => Assert.Empty(Plan(table).Questions);

    [Fact]
    public void A_state_below_the_first_rows_is_found()
    {
        var rows = Enumerable.Range(1, 500).Select(number => $"Mug {number}|kyllä");

        Assert.Single(Plan($"Title|Näytä\n{string.Join('\n', rows)}\nVase|ei").Questions);
    }

    [Fact]
    public void An_earlier_answer_does_not_decide_about_a_new_word()
    {
        var earlier = Choices(("meaning-1", "visible:yes=kyllä:no=ei"));

        Assert.Empty(Plan("Title|Näytä\nA|KYLLÄ\nB|ei", earlier).Questions);
        Assert.Single(Plan("Title|Näytä\nA|kyllä\nB|ei\nC|pian", earlier).Questions);
    }

    [Fact]
    public void Amounts_are_asked_about_while_no_column_gives_the_price()
    {
        const string table = "Product ID|Nom|Montant HT|Montant TTC\n9101|Bol|19.900000|23,88\n9102|Vase|62.500000|75,00";
        var plan = Plan(table);

        var answered = plan.Answer(table, "Montant TTC · 23,88").Answer(table, "No, don’t use it");

        Assert.Equal([23.88m, 75m], answered.Products.Select(draft => draft.Content.Details.Price));
        Assert.Empty(answered.Questions.Concat(plan.Answer(table, "None of them").Questions));
    }

    [Fact]
    public void A_switch_can_hide_a_price_or_allow_orders()
    {
        const string table = "Name|Price|Quantity|Show price|Made to order\nA|4800|5|0|0\nB|90|0|1|1\nC|30|0|1|0";

        var plan = Plan(table).Send(table, ("meaning-3", "showsPrice:yes=1:no=0")).Choose(table, 4, Destination.BackOrders);

        Assert.Equal(
            [(null, false), (90m, false), (30m, true)],
            plan.Products.Select(draft => (draft.Content.Details.Price, draft.Content.Display.SoldOut))
        );
    }

    [Fact]
    public void Many_switches_get_one_question_that_keeps_the_choices_made_with_it()
    {
        const string table = "Title|A|B|C|D\nBowl|1|0|1|1\nVase|0|1|0|0";
        var plan = Plan(table);

        var answer = Assert.Single(Assert.Single(PreviewQuestions.Select(plan)).Answers);
        var answered = Plan(table, plan.Submit(answer, ("meaning-2", "visible")));

        Assert.Empty(answered.Questions);
        Assert.Equal([true, false], answered.Products.Select(draft => draft.IsHidden));
    }

    [Theory]
    [InlineData("Title|Price\nPan|1200 JPY", "JPY")]
    [InlineData("Title|Price (EUR)\nPan|1200", "EUR")]
    [InlineData("Title|Price|CURRENCY_CODE\nWok|6|USD\nPan|1200|EUR", "EUR")]
    [InlineData("Title|Price\nPan|\\1,200", "¥")]
    [InlineData("Title|Cena (zł)\nPan|1200", "zł")]
    [InlineData("Title|Price (kr)\nPan|1200", "kr")]
    public void A_foreign_currency_is_a_question(string table, string sign)
    {
        var plan = Plan(table);

        var answered = Assert.Single(plan.Questions).Answers.Select(answer => plan.Answer(table, answer)).ToList();

        Assert.Equal([1200m, null], answered.Select(other => other.Products.Last().Content.Details.Price));
        Assert.All(answered, other => Assert.Contains(sign, Assert.Single(other.Warnings), StringComparison.Ordinal));
        Assert.Single(Plan("Title|Price\nPan|90 CHF", answered[0].Table.Choices).Questions);
    }

    [Fact]
    public void Two_columns_that_are_chosen_for_one_value_are_a_question()
    {
        const string table = "Title|Leeds|York\nPan|50|60";

        var plan = Plan(table, Choices(("meaning-1", "price"), ("meaning-2", "price")));

        Assert.Equal(60, plan.Answer(table, "York").SingleDetails().Price);
    }

    [Theory]
    [InlineData("Identificador de URL", "")]
    [InlineData("Modèle", "0")]
    public void Rows_with_one_value_are_one_product_that_is_available_while_a_size_is(string heading, string chosen)
    {
        var table = $"{heading}|Nombre|Valor de propiedad 1|Precio|Stock\nbuzo|Buzo|S|320|0\nbuzo||M|320|4\ngorro|Gorro||90|-";

        var plan = Plan(table, Choices(("variants", chosen)));

        Assert.Equal(("Added Buzo, Variant Buzo, Added Gorro", 0), (plan.Describe(), plan.SoldOut + plan.Warned + plan.Questions.Count));
    }

    [Fact]
    public void The_title_can_join_variants_without_becoming_the_SKU()
    {
        var plan = Plan("Title|Price|Stock\nCap||0\nCap|9|2", Choices(("variants", "0")));

        Assert.Equal((9m, null, 0), (plan.SingleDetails().Price, plan.SingleDetails().Sku, plan.SoldOut));
    }

    [Fact]
    public void The_preview_lists_each_column_with_its_values_and_its_destination()
    {
        var columns = ChoiceSelect.ListForColumns(Plan("Name|Preis netto|Preis brutto|Lager\nPan|10|11.90|3\nWok|20|23.80|3"));

        Assert.Equal(
            [
                "Name: Pan · Wok → Title",
                "Preis netto: 10 · 20 → not used",
                "Preis brutto: 11.90 · 23.80 → Price",
                "Lager: 3 → Number of pieces in stock",
            ],
            columns.Select(column => $"{column.Label}: {column.Sample} → {column.Current.Label}")
        );
    }

    [Theory]
    [InlineData("meaning-1", "prise")]
    [InlineData("meaning-x", "price")]
    [InlineData("column-prise", "1")]
    [InlineData("encoding", "latin-99")]
    [InlineData("format", "2")]
    [InlineData("omit", "2,x")]
    public void An_invalid_choice_is_named(string name, string value) =>
        Assert.Contains(
            $"{name}={value}",
            Assert.Throws<SpreadsheetException>(() => Choices((name, value))).Message,
            StringComparison.Ordinal
        );
}
