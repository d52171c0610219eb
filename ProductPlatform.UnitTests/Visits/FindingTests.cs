using Admin.Application.Insights;
using Admin.Data.Insights;

namespace ProductPlatform.UnitTests.Visits;

public sealed class FindingTests
{
    [Fact]
    public void A_search_is_described_by_its_more_frequent_outcome()
    {
        var similar = Findings.Find([Create("Mug", 100)], [new("vases", 9, false, Similar: 7)]);
        var nothing = Findings.Find([Create("Mug", 100)], [new("vases", 9, false, Similar: 3)]);

        Assert.Equal([new Finding(FindingKind.OnlySimilar, "vases", null, 7)], similar);
        Assert.Equal([new Finding(FindingKind.NotFound, "vases", null, 6)], nothing);
    }

    [Fact]
    public void Nothing_stands_out_among_few_views() =>
        Assert.Empty(Findings.Find([Create("Mug", 60) with { HasButton = false }, Create("Lamp", 39)], [new("vase", 50, false)]));

    [Fact]
    public void A_few_clicks_more_or_less_do_not_stand_out() =>
        Assert.Empty(
            Findings.Find([Create("Mug", 60, clicks: 0), Create("Lamp", 60, clicks: 6)], [new("vase", 4, false), new(null, 9, false)])
        );

    [Fact]
    public void The_clicks_of_a_product_are_compared_with_those_of_the_others_that_have_a_button()
    {
        ObservedProduct[] products =
        [
            Create("Sold", 900) with
            {
                IsSoldOut = true,
                HasButton = false,
            },
            Create("Hidden", 800) with
            {
                IsHidden = true,
            },
            Create("Mug", 400, clicks: 8),
            Create("Lamp", 300, clicks: 25),
            Create("Camera", 100, clicks: 25),
        ];

        Assert.Equal(
            [(FindingKind.RarelyClicked, "Mug", 0.02, 0.125), (FindingKind.OftenClicked, "Camera", 0.25, 33.0 / 700)],
            Findings.Find(products, []).Select(finding => (finding.Kind, finding.Subject, finding.Rate, finding.OtherRate))
        );
    }

    [Fact]
    public void At_most_three_things_stand_out_and_a_missing_button_comes_first()
    {
        ObservedProduct[] products =
        [
            Create("Mug", 400, clicks: 2),
            Create("Lamp", 300, clicks: 40),
            Create("Guitar", 90, likes: 7) with
            {
                IsSoldOut = true,
                HasButton = false,
            },
            Create("Vase", 30) with
            {
                HasButton = false,
            },
        ];

        Assert.Equal(["Vase", "Guitar", "Mug"], Findings.Find(products, [new("gift card", 9, false)]).Select(finding => finding.Subject));
    }

    private static ObservedProduct Create(string title, int views, int likes = 0, int clicks = 0) =>
        new(
            new ProductFigures(1, title, new(views, likes, clicks)),
            "",
            IsHidden: false,
            IsSoldOut: false,
            HasButton: true,
            IsFeatured: false
        );
}
