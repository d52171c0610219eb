using System.Globalization;
using Admin.Importing.Planning;
using ProductPlatform.Catalogue;
using static ProductPlatform.UnitTests.Spreadsheets.Tables;

namespace ProductPlatform.UnitTests.Spreadsheets;

/// <summary>Tests the rules for every file: what the import does in doubt, and that the preview says so.</summary>
public sealed class DoubtTests
{
    [Theory]
    [InlineData("Price (wholesale)", "Price (retail)")]
    [InlineData("Preis (netto)", "Preis (brutto)")]
    [InlineData("Nettopreis", "Bruttopreis")]
    [InlineData("Price", "Price incl. VAT")]
    [InlineData("Price excl. tax", "Price")]
    [InlineData("Prix HT", "Prix TTC")]
    [InlineData("Price EUR", "Price USD")]
    [InlineData("RRP", "Our price")]
    [InlineData("Regular price", "Sale price")]
    [InlineData("price", "special_price")]
    public void Of_two_prices_the_one_that_customers_pay_is_preselected(string other, string paid)
    {
        foreach (var table in (string[])[$"Title|{other}|{paid}\nLamp|10|11.90", $"{paid}|{other}|Title\n11.90|10|Lamp"])
        {
            var plan = Plan(table);

            Assert.Equal(11.90m, plan.SingleDetails().Price);
            Assert.Matches("^(Sale price|Price)$", plan.GetDestination(paid));
        }
    }

    [Theory]
    [InlineData("Unit price|Price tax excluded", "|7", 7)]
    [InlineData("Cost price", "7", null)]
    [InlineData("Price|Sale price", "9|", 9)]
    [InlineData("Price|Sale price", "9|0.00", 9)]
    [InlineData("Price|Sale price|On sale", "9|7|No", 9)]
    [InlineData("Price|Sale price|Date sale price ends", "9|7|2026-06-14 23:59:59", 9)]
    [InlineData("Price|Sale price|Date sale price starts|Date sale price ends", "9|7|2026-06-15|2026-06-15", 7)]
    [InlineData("price|sale_price|sale_price_effective_date", "9|7|2026-07-01T13:00-0800/2026-07-09T13:00-0800", 9)]
    public void A_price_that_does_not_apply_is_not_taken(string headings, string cells, int? price) =>
        Assert.Equal(price, Plan($"Title|{headings}\nLamp|{cells}").SingleDetails().Price);

    [Fact]
    public void The_user_can_choose_the_regular_price()
    {
        var plan = Plan("Title|Price|Sale price\nLamp|9|7", Choices(("meaning-2", "unused")));

        Assert.Equal(9, plan.SingleDetails().Price);
    }

    [Theory]
    [InlineData("USD", "19.990000000000002", "19.99", 0)]
    [InlineData("USD", "19.989999771118164", "19.99", 0)]
    [InlineData("USD", "8.9E+01", "89.00", 0)]
    [InlineData("USD", "33.333333333333336", "33.33", 1)]
    [InlineData("USD", "23.6691", "23.6691", 1)]
    [InlineData("IDR", "Rp 15.000", "15000.00", 0)]
    [InlineData("JPY", "¥2.480", "2480.00", 0)]
    [InlineData("KWD", "12.500", "12.50", 0)]
    [InlineData("CAD", "$5", "5.00", 0)]
    [InlineData("EUR", "5 euros", "5.00", 0)]
    public void A_price_is_read_with_the_currency_of_the_shop(string currency, string cell, string price, int warnings)
    {
        var line = Assert.Single(Plan($"Title|Price\nPan|{cell}", new KnownProducts([]), Plans.Preview with { Currency = currency }).Lines);

        Assert.Equal(price, line.After.Content.Details.Price?.ToString(CultureInfo.InvariantCulture));
        Assert.Equal(warnings, line.Warnings.Count);
    }

    [Fact]
    public void A_calculated_price_is_what_the_sheet_shows()
    {
        var rows = TestWorkbook.Rows("Title\tPrice") + $"<row>{TestWorkbook.TextCell("Stool")}<c s='1'><v>23.6691</v></c></row>";

        var book = new TestWorkbook { Format = "#,##0.00\\ \"€\"" };

        var plan = Plans.Create(book.Add(rows).Build());

        Assert.Equal(23.67m, plan.SingleDetails().Price);
        Assert.Contains("is €", Assert.Single(plan.Questions).Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Shopify_always_writes_a_decimal_point() =>
        Assert.Equal(
            12.5m,
            Plan("Handle|Title|Variant Price\nm|Mug|12.500", new KnownProducts([]), Plans.Preview with { Currency = "EUR" })
                .SingleDetails()
                .Price
        );

    [Theory]
    [InlineData("Status", "In stock")]
    [InlineData("Status", "new")]
    [InlineData("Estado", "Nuevo")]
    [InlineData("Visibility", "both")]
    public void The_stock_and_the_condition_hide_nothing(string heading, string cell)
    {
        var line = Assert.Single(Plan($"Name|{heading}\nBag|{cell}").Lines);

        Assert.Equal((false, 0), (line.After.IsHidden ?? false, line.Warnings.Count));
    }

    public static TheoryData<string, string> InvalidCells =>
        new()
        {
            { "Price", "on request" },
            { "Price", "#N/A" },
            { "Product URL", "cedar-candle-x1" },
            { "Description", new string('x', 5400) },
            { "Description", string.Concat(Enumerable.Repeat("<p>x</p>", 30_000)) },
            { "Photo", "https://example.org/" + new string('x', 200) },
            { "Category", new string('x', 101) },
            { "Likes", "many" },
            { "SKU", "3.84925E+12" },
        };

    [Theory]
    [MemberData(nameof(InvalidCells))]
    public void An_invalid_optional_cell_costs_only_its_value(string heading, string cell)
    {
        var line = Assert.Single(Plan($"Name|{heading}\nCandle|{cell}").Lines);

        Assert.Equal((RowOutcome.Added, ProductContent.Blank with { Title = "Candle" }), (line.Outcome, line.After.Content));
        Assert.Matches($"^{heading}.*The value isn’t imported.$", Assert.Single(line.Warnings));
    }

    [Fact]
    public void Of_a_list_the_first_value_is_imported()
    {
        var skus = string.Join(',', Enumerable.Range(1, 20).Select(size => $"SAW_{size}"));

        var line = Assert.Single(
            Plan($"Name|SKU|Photo|categories\nSaw|{skus}|/a.jpg;/b.jpg|Default Category/Tools/Saws,Default Category/Sale").Lines
        );

        var content = line.After.Content;
        Assert.Equal(("SAW_1", "/a.jpg", "Saws", 2), (content.Details.Sku, content.Image, content.Details.Category, line.Warnings.Count));
    }

    [Theory]
    [InlineData("006368189", "6368189")]
    [InlineData("3849251234567", "3.84925E+12")]
    [InlineData("3849251234567", "3,8E+12")]
    [InlineData("123456789012345678", "123456789012345000")]
    [InlineData("12.50", "12.5")]
    [InlineData("4711", "4711.0")]
    public void A_damaged_SKU_neither_replaces_nor_duplicates_the_stored_one(string stored, string damaged)
    {
        var jar = Stored(1, "Jar", stored);
        foreach (var table in (string[])[$"id|title|image|likes|sku|price\n1|Jar|/1|0|{damaged}|5", $"Title|SKU|Price\nJar|{damaged}|5"])
        {
            var line = Assert.Single(Plan(table, jar).Lines);

            Assert.Equal((RowOutcome.Changed, stored), (line.Outcome, line.After.Content.Details.Sku));
            Assert.Contains("The product keeps its SKU", Assert.Single(line.Warnings), StringComparison.Ordinal);
        }

        var renamed = Assert.Single(Plan($"Title|SKU\nTall jar|{damaged}", jar).Lines);
        Assert.Contains($"seems to be “{stored}” of Jar", Assert.Single(renamed.Errors), StringComparison.Ordinal);
    }

    [Fact]
    public void Titles_tell_apart_SKUs_that_a_spreadsheet_has_made_equal()
    {
        var plan = Plan("Title|SKU|Price\nBond|7|1\nSeven|7|2", Stored(1, "Seven", "7"), Stored(2, "Bond", "007"));

        Assert.Equal("Changed Bond #2, Changed Seven #1", plan.Describe());
        Assert.Equal(["007", "7"], plan.Products.Select(draft => draft.Content.Details.Sku));
    }

    [Fact]
    public void A_price_list_finds_a_SKU_without_its_zeros_with_a_doubt()
    {
        var known = new KnownProducts([Stored(1, "Jar", "0042").ToSnapshot()]);

        var plan = Plan("SKU|Price\n42|5", known, Plans.Preview);

        Assert.Equal("Changed Jar #1", plan.Describe());
        Assert.Contains("seems to be “0042”", plan.FindObstacle(isSeen: false, skipsErrors: false), StringComparison.Ordinal);
    }

    [Fact]
    public void Paths_that_end_in_the_same_name_stay_different_categories()
    {
        var first = Plan("Name|Category\nA|Men > Shoes\nB|Women > Shoes\nC|men > shoes\nD|Men > Hats\nE|Food > Pâtes\nF|Food > Pâtés");

        Assert.Equal(
            ["Men > Shoes", "Women > Shoes", "men > shoes", "Hats", "Pâtes", "Pâtés"],
            first.Products.Select(draft => draft.Content.Details.Category)
        );
        var later = Plan("Name|Category\nB|Women > Shoes", Save(first), Plans.Preview);
        Assert.Equal("Unchanged B #2", later.Describe());
        Assert.Equal("Kids > Shoes", Plan("Name|Category\nG|Kids > Shoes", Save(first), Plans.Preview).SingleDetails().Category);
        var hats = Plan("Name|Category\nH|Women > Hats", Save(first), Plans.Preview);
        Assert.Contains("“Women > Hats”", Assert.Single(hats.Warnings), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("title|image|status\nCup|/c|soon")]
    [InlineData("id|title|image|visible\n1|Mug|/1|-")]
    [InlineData("id|title|image|likes|note\n1|Chair|/c|0|x")]
    [InlineData("id|title|image\n1|Chair|/c")]
    [InlineData("SKU|Price\nM|1200 JPY")]
    [InlineData("SKU|Price\nM|33.333333")]
    [InlineData("SKU|Category\nM|#N/A")]
    [InlineData("SKU|Stock\nM|ask")]
    public void No_guess_is_saved_unseen(string table) =>
        Assert.NotNull(Plan(table, Stored(1, "Mug", "M", 3)).FindObstacle(isSeen: false, skipsErrors: false));
}
