using Admin.Data.Products;
using Admin.Importing.Planning;
using CsCheck;
using ProductPlatform.Fixtures.Typing;
using static ProductPlatform.UnitTests.Spreadsheets.Tables;

namespace ProductPlatform.UnitTests.Spreadsheets;

/// <summary>Tests the export of one shop in another, whose IDs can be the same by chance.</summary>
public sealed class OtherShopTests
{
    private const string Header = "id|title|image|likes|description";

    [Fact]
    public void The_products_are_added_oldest_first_and_only_once_and_replace_none()
    {
        var titles = Gen.OneOf("Untitled", "Thaw", "Estuary", "Totem", "Birch", "Mug");
        var shops = Gen.Select(Gen.Int[0, 3], Gen.Select(Gen.Int[1, 2], titles).Array[1, 8], titles.Array[0, 8]);

        shops.ForAll(
            sample =>
            {
                // Both shops can have begun with the same samples.
                var (samples, works, others) = sample;
                var first = Enumerable.Range(1, samples).Select(id => Create(id, $"Sample {id}", $"/sample{id}")).ToList();
                var second = first.ToList();
                foreach (var (gap, title) in works)
                    first.Add(Create((first.LastOrDefault()?.Id ?? 0) + gap, title, $"/first{first.Count}"));
                foreach (var title in others)
                    second.Add(Create(second.Count + 1, title, $"/second{second.Count}"));
                var table = Export(first);

                var moved = PlanAsOtherShop(table, second);

                Assert.Equal(0, moved.Count(RowOutcome.Changed) + moved.Wrong);
                var added = moved.Products.Where(draft => draft.Id is null).Select(draft => draft.Content).ToList();
                Assert.Equal(first.Skip(samples).Select(product => product.Content), added);
                added.ForEach(content => second.Add(new Product { Id = second.Count + 1, Content = content }));
                Assert.Equal(first.Count, PlanAsOtherShop(table, second).Count(RowOutcome.Unchanged));
            },
            count: 500
        );
    }

    [Fact]
    public void An_empty_shop_adds_the_products_without_a_question()
    {
        var plan = Plan(Export([Create(7, "Chair", "/chair")]));

        Assert.Equal(("Added Chair", 0), (plan.Describe(), plan.Questions.Count + plan.Warnings.Count));
    }

    [Theory]
    [InlineData("Mug|/mug|0|12|001")]
    [InlineData("Desk|/pictures/no-picture.svg|0|12|")]
    public void Neither_a_SKU_nor_a_title_alone_replaces_a_product(string cells)
    {
        var table = $"id|title|image|likes|price|sku\n7|{cells}";
        var desk = new Product
        {
            Id = 1,
            Title = "Desk",
            Image = "/pictures/no-picture.svg",
            Sku = "001",
            Price = 900,
        };

        var line = Assert.Single(Plan(table, desk).Lines);

        Assert.Equal(RowOutcome.Added, line.Outcome);
        Assert.Equal(RowOutcome.Unchanged, Plan(table, desk, new Product { Id = 2, Content = line.After.Content }).Lines[0].Outcome);
    }

    [Fact]
    public void A_row_of_the_own_export_that_no_longer_resembles_its_product_is_asked_about()
    {
        var known = new KnownProducts([Create(1, "Bench", "/1").ToSnapshot(), Create(2, "Stool", "/2").ToSnapshot()]);
        var table = Export([Create(1, "Bench", "/1"), Create(2, "Chair", "/chair")]);
        var plan = Plan(table, known, Plans.Preview);

        var results = Assert.Single(plan.Questions).Answers.Select(answer => plan.Answer(table, answer, known));

        Assert.Equal(
            [("Changed Chair #2, Unchanged Bench #1", 0), ("Added Chair, Unchanged Bench #1", 0)],
            results.Select(result => (result.Describe(), result.Questions.Count))
        );
    }

    private static ImportPlan PlanAsOtherShop(string table, List<Product> products)
    {
        var known = new KnownProducts(products.ConvertAll(product => product.ToSnapshot()));
        var plan = Plan(table, known, Plans.Preview);
        return plan.Questions is [var question]
            ? plan.Answer(table, question.Answers.Single(answer => answer.Label == "No, add its products"), known)
            : plan;
    }

    private static Product Create(int id, string title, string image) =>
        new()
        {
            Id = id,
            Title = title,
            Image = image,
            Description = "Oil on canvas",
        };

    private static string Export(IEnumerable<Product> products) =>
        string.Join('\n', products.Reverse().Select(row => $"{row.Id}|{row.Title}|{row.Image}|0|{row.Description}").Prepend(Header));
}
