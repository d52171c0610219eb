using System.Globalization;
using Admin.Importing.Fields;
using Admin.Importing.Planning;
using CsCheck;
using ProductPlatform.Catalogue;
using ProductPlatform.Fixtures.Typing;
using static ProductPlatform.UnitTests.Spreadsheets.Tables;

namespace ProductPlatform.UnitTests.Spreadsheets;

/// <summary>Tests that an import changes what the user has changed, and nothing else.</summary>
public sealed class LaterChangeTests
{
    private static readonly State Exported = new(
        new("Chair", "/chair")
        {
            Details = new() { Description = "Oak", Price = 90 },
        },
        IsHidden: false
    );

    /// <summary>Each edit changes another value.</summary>
    private static readonly Func<State, State>[] Edits =
    [
        state => state with { IsHidden = true },
        state => state with { Content = state.Content.With(Availability.SoldOut) },
        state => state with { Content = state.Content.With(new Pricing(70, 90)) },
        state => state with { Content = state.Content with { Title = "Stool" } },
        state => state with { Content = state.Content with { Image = "/stool" } },
        state => state with { Content = ProductMembers.Description.Write(state.Content, null) },
        state => state with { Content = ProductMembers.Category.Write(state.Content, "Seats") },
    ];

    [Fact]
    public void Edits_in_the_file_and_in_the_shop_both_stay() =>
        Gen.Int[0, 2]
            .Array[Edits.Length]
            .ForAll(
                places =>
                {
                    State Apply(params int[] where) =>
                        Edits.Where((_, index) => where.Contains(places[index])).Aggregate(Exported, (state, edit) => edit(state));

                    var plan = Plan(Export(Apply(1)), Know(Apply(2)), Plans.Preview);

                    Assert.Equal(Apply(1, 2), Save(plan, Apply(2)));
                    Assert.Null(plan.FindObstacle(isSeen: false, skipsErrors: false));
                },
                count: 200
            );

    [Fact]
    public void A_value_that_both_have_changed_gets_that_of_the_file_with_a_warning()
    {
        var edited = Exported with { Content = Exported.Content.With(new Pricing(95)) };

        var plan = Plan(Export(edited), Know(Edits[2](Exported)), Plans.Preview);

        Assert.Equal(edited, Save(plan, Edits[2](Exported)));
        Assert.StartsWith("Price: This has also changed", plan.Lines[0].Doubt, StringComparison.Ordinal);
    }

    [Fact]
    public void The_user_can_go_back_to_the_file()
    {
        var now = Edits.Aggregate(Exported, (state, edit) => edit(state));
        var plan = Plan(Export(Exported), Know(now), Plans.Preview);

        Assert.Equal((1, now), (plan.ChangedSinceExport, Save(plan, now)));
        Assert.Equal(Exported, Save(plan.Send(Export(Exported), ("later", "replace"), Know(now)), now));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void Without_its_revision_an_export_asks_before_it_offers_a_product_again(int edit)
    {
        var (table, now) = (Export(Exported, ProductField.Revision), Edits[edit](Exported));
        var plan = Plan(table, Know(now), Plans.Preview);

        var results = Assert.Single(plan.Questions).Answers.Select(answer => Save(plan.Answer(table, answer, Know(now)), now));

        Assert.Equal([now, Exported], results);
    }

    [Fact]
    public void The_revision_of_another_shop_confirms_no_ID()
    {
        var own = new ProductSnapshot(1, new("Lamp", "/lamp"), isHidden: false, likes: 0)
        {
            Version = 1,
            CreatedAt = DateTime.UnixEpoch.AddSeconds(5),
        };

        var plan = Plan(Export(Exported), new KnownProducts([own]), Plans.Preview);

        Assert.EndsWith("Is the file from this shop?", Assert.Single(plan.Questions).Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/other", "Added Sideboard")]
    [InlineData("/other, /1", "Changed Sideboard #1")]
    [InlineData("", "Changed Sideboard #1")]
    public void A_title_alone_matches_no_product_with_other_photos(string photos, string expected) =>
        Assert.Equal(
            expected,
            Plan($"SKU|Title|Price|Photos\nS-1|Sideboard|2010|{photos}", Stored(1, "Sideboard", price: 2400)).Describe()
        );

    [Fact]
    public void A_new_SKU_with_another_description_does_not_replace_a_namesake()
    {
        var chest = Stored(1, "Oak chest");
        chest.Content = ProductMembers.Description.Write(chest.Content, "Oak, 1830");

        var plan = Plan("SKU|Title|Description\nN77|Oak chest|Pine, 1950", chest);

        Assert.Empty(plan.Products);
        Assert.StartsWith("Only the title matches", Assert.Single(plan.Lines[0].Errors), StringComparison.Ordinal);
    }

    [Fact]
    public void A_copy_above_its_original_does_not_rename_the_product() =>
        Assert.Equal(
            "Wrong Stool #1, Unchanged Chair #1",
            Plan("id|title|image|likes\n1|Stool|/1|0\n1|Chair|/1|0", Stored(1, "Chair")).Describe()
        );

    [Fact]
    public void A_row_can_be_left_out_without_a_new_preview()
    {
        const string table = "Title\nMug\nCup";
        var plan = Plan(table);

        var rest = plan.Send(table, ("omit", $"{plan.Lines[0].Number}"));

        Assert.Equal(("Cup", plan.GetFingerprint()), (Assert.Single(rest.Products).Content.Title, rest.GetFingerprint()));
    }

    [Fact]
    public void A_new_row_of_an_export_needs_no_picture() =>
        Assert.Equal(ProductContent.NoPicture, Assert.Single(Plan("id|title|image|likes|price\n|Bench|||40").Products).Content.Image);

    private static ProductSnapshot ToSnapshot(State state, long version) =>
        new(1, state.Content, state.IsHidden, likes: 0) { Version = version, CreatedAt = DateTime.UnixEpoch };

    private static KnownProducts Know(State now) =>
        new([ToSnapshot(now, version: 2)]) { Earlier = new Dictionary<int, ExportedState> { [1] = new(ToSnapshot(Exported, version: 1)) } };

    private static string Export(State state, ProductField? deleted = null)
    {
        var fields = ProductField.All.Where(field => field != deleted).ToList();
        var cells = fields.Select(field => Convert.ToString(field.Export(ToSnapshot(state, version: 1)), CultureInfo.InvariantCulture));
        return $"{string.Join('|', fields.Select(field => field.Name))}\n{string.Join('|', cells)}";
    }

    private static State Save(ImportPlan plan, State now) =>
        Assert.Single(plan.Products) is { KeepsProduct: false } draft
            ? new(draft.ApplyTo(now.Content), draft.IsHidden ?? now.IsHidden)
            : now;

    private sealed record State(ProductContent Content, bool IsHidden);
}
