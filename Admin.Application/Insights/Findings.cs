using Admin.Data.Insights;
using Admin.Languages;
using ProductPlatform.Catalogue;

namespace Admin.Application.Insights;

/// <summary>A product with its figures and with what the shop offers for it.</summary>
public sealed record ObservedProduct(ProductFigures Product, string Image, bool IsHidden, bool IsSoldOut, bool HasButton, bool IsFeatured)
{
    /// <summary>Whether the product can't be offered again after it is sold.</summary>
    public bool IsSinglePiece { get; init; }

    /// <summary>Few visitors ask about a reserved product, whatever its price is.</summary>
    public bool IsReserved { get; init; }

    public Figures Figures => Product.Figures;

    public bool LacksButton => !IsHidden && !IsSoldOut && !HasButton;

    public static async Task<List<ObservedProduct>> ReadAsync(
        AdminDbContext db,
        List<ProductFigures> rows,
        ShopIdentity shop,
        CancellationToken cancellationToken
    )
    {
        var ids = rows.ConvertAll(row => row.Id);
        var products = await db.Products.AsNoTracking().Where(product => ids.Contains(product.Id)).ToListAsync(cancellationToken);
        return
        [
            .. from row in rows
            join product in products on row.Id equals product.Id
            let hasButton = shop.GetLink(product.Content) is not null
            select new ObservedProduct(row, product.Image, product.IsHidden, product.SoldOut, hasButton, product.Featured is not null)
            {
                IsSinglePiece = shop.SinglePieces,
                IsReserved = product.Content.Display.GetAvailability() == Availability.Reserved,
            },
        ];
    }
}

/// <summary>A sentence about something that stands out.</summary>
/// <param name="Product">Null if the subject is the text of a search.</param>
public sealed record Finding(FindingKind Kind, string Subject, int? Product, long Count)
{
    public double Rate { get; init; }

    public double OtherRate { get; init; }

    /// <summary>The English sentence, with the subject and then the <see cref="Figures"/> as its arguments.</summary>
    public string Sentence =>
        Kind switch
        {
            FindingKind.NoButton => Translatable("{0} was opened {1} times, but has no button. Add a link."),
            FindingKind.LikedButSoldOut => Translatable("{0} got {1} likes, but is sold out. Can you offer it again?"),
            FindingKind.LikedAndSold => Translatable("{0} got {1} likes, and is sold. Visitors may want similar pieces."),
            FindingKind.RarelyClicked => Translatable(
                "{0} is often opened, but rarely clicked: {1}, against {2} for the others. Check its price and description."
            ),
            FindingKind.OftenClicked => Translatable("{0} is often clicked: {1}, against {2} for the others. Try featuring it."),
            FindingKind.OnlySimilar => Translatable(
                "Visitors searched for “{0}” {1} times and found only similar products. Check that these are what they meant."
            ),
            _ => Translatable("Visitors searched for “{0}” {1} times and found nothing. Add the product, or put the words into a title."),
        };

    public string[] Figures =>
        Kind is FindingKind.RarelyClicked or FindingKind.OftenClicked
            ? [Numbers.FormatRate(Rate), Numbers.FormatRate(OtherRate)]
            : [Numbers.Format(Count)];
}

public enum FindingKind
{
    NoButton,
    LikedButSoldOut,
    LikedAndSold,
    RarelyClicked,
    NotFound,
    OnlySimilar,
    OftenClicked,
}

/// <summary>Finds what an owner can act on. Each kind needs so many events that chance is an unlikely cause.</summary>
public static class Findings
{
    /// <summary>The number of the most viewed products that the page passes in.</summary>
    public const int MaxCandidates = 100;

    private const int MaxFindings = 3;
    private const int MinViews = 100;
    private const int MinEvents = 5;

    /// <summary>Of a product that is as good as the others, a few more or fewer clicks than expected say nothing.</summary>
    private const int MinClickDifference = 8;

    /// <param name="products">The most viewed first.</param>
    /// <param name="notFound">The most frequent first.</param>
    public static List<Finding> Find(IReadOnlyList<ObservedProduct> products, IReadOnlyList<SearchSum> notFound)
    {
        if (products.Sum(product => product.Figures.Views) < MinViews)
            return [];

        var viewed = products.Where(product => !product.IsHidden && product.Figures.Views >= Figures.MinViewsForRates).ToList();
        var offered = viewed.FindAll(product => product is { HasButton: true, IsReserved: false });
        var total = Figures.Sum(offered.Select(product => product.Figures));
        var rates = offered.Select(product => CompareClicks(product, total)).OfType<Finding>().ToList();
        Finding?[] findings =
        [
            viewed
                .Where(product => product.LacksButton)
                .Select(product => Create(FindingKind.NoButton, product, product.Figures.Views))
                .FirstOrDefault(),
            viewed
                .Where(product => product is { IsSoldOut: true, Figures.Likes: >= MinEvents })
                .Select(product =>
                    Create(product.IsSinglePiece ? FindingKind.LikedAndSold : FindingKind.LikedButSoldOut, product, product.Figures.Likes)
                )
                .MaxBy(finding => finding.Count),
            rates.Find(finding => finding.Kind == FindingKind.RarelyClicked),
            notFound.Where(search => search.Text is not null).Select(DescribeSearch).FirstOrDefault(finding => finding.Count >= MinEvents),
            rates.Where(finding => finding.Kind == FindingKind.OftenClicked).MaxBy(finding => finding.Rate),
        ];
        return [.. findings.OfType<Finding>().Take(MaxFindings)];
    }

    /// <summary>Describes the more frequent outcome of a search without a match.</summary>
    private static Finding DescribeSearch(SearchSum search)
    {
        var empty = search.Searches - search.Similar;
        return search.Similar > empty
            ? new Finding(FindingKind.OnlySimilar, search.Text!, Product: null, search.Similar)
            : new Finding(FindingKind.NotFound, search.Text!, Product: null, empty);
    }

    /// <returns>Null unless the rate of clicks is at most half or at least twice that of the other products.</returns>
    private static Finding? CompareClicks(ObservedProduct product, Figures total)
    {
        var (views, _, clicks) = product.Figures;
        if (new Figures(total.Views - views, Likes: 0, total.Clicks - clicks).ClicksPerView is not { } otherRate)
            return null;

        var expected = otherRate * views;
        FindingKind? kind =
            Math.Abs(clicks - expected) < MinClickDifference ? null
            : clicks <= expected / 2 ? FindingKind.RarelyClicked
            : clicks >= expected * 2 && !product.IsFeatured ? FindingKind.OftenClicked
            : null;
        return kind is null ? null : Create(kind.Value, product, views) with { Rate = (double)clicks / views, OtherRate = otherRate };
    }

    private static Finding Create(FindingKind kind, ObservedProduct product, long count) =>
        new(kind, product.Product.Title, product.Product.Id, count);
}
