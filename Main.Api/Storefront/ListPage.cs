using Main.Api.Catalogue;
using Main.Api.Catalogue.Memory;
using Main.Api.Likes;
using Main.Api.Storefront.Branding;

namespace Main.Api.Storefront;

/// <summary>An entry of the sort menu.</summary>
internal sealed record OrderLink(string Text, string Address, bool IsCurrent);

/// <summary>A page with a list of products.</summary>
internal abstract class ListPage : PageModel
{
    internal CatalogueSnapshot Snapshot { get; private protected set; } = null!;

    internal CataloguePage Catalogue { get; private protected set; } = null!;

    /// <summary>The products of this page that the visitor likes.</summary>
    internal HashSet<int> Liked { get; private protected set; } = [];

    /// <summary>The outcome of the like that redirected to this page. It is used when scripts are disabled.</summary>
    internal LikeMessage? Message { get; private protected set; }

    /// <summary>What the visitor has chosen in the filter.</summary>
    internal List<FilterChoice> Choices => field ??= FilterChoice.List(Catalogue.Query.Filter, Snapshot.Attributes, ViewData.Shop());

    internal string PrintText => Snapshot.HasPrices ? T("Print price list") : T("Print list");

    /// <summary>The address that prints all pages. The page for printing is the same for all visitors, so it gets their likes as a list.</summary>
    internal string PrintUrl
    {
        get
        {
            var list = Catalogue.Query is { IsMyLikes: true, Shared: null } ? CatalogueQuery.From(Catalogue.Share()) : Catalogue.Query;
            return (list with { IsPriceList = true, Page = 1 }).GetUrl() + "#print";
        }
    }

    internal List<OrderLink> ListOrders()
    {
        var query = Catalogue.Query;
        List<(Sorting Sort, string Text)> orders = [(CatalogueQuery.DefaultSort, NameDefaultOrder())];
        if (query.IsMyLikes || query.Search.Length > 0 || (Snapshot.HasFeatured && query.Since is null))
            orders.Add((Sorting.Newest, T("Newest")));
        orders.Add((Sorting.MostLiked, T("Most liked")));
        if (Snapshot.HasPrices || query.Sort is Sorting.LowestPrice or Sorting.HighestPrice)
            orders.AddRange((Sorting.LowestPrice, T("Lowest price")), (Sorting.HighestPrice, T("Highest price")));

        // Without featured products, the default order is that of the newest ones.
        var current = orders.Exists(order => order.Sort == query.Sort) ? query.Sort : CatalogueQuery.DefaultSort;
        return orders.ConvertAll(order => new OrderLink(
            order.Text,
            (query with { Sort = order.Sort, Page = 1 }).GetUrl(),
            order.Sort == current
        ));
    }

    private string NameDefaultOrder()
    {
        if (Catalogue.Query.IsMyLikes)
            return Catalogue.Query.Shared is null ? T("Last liked") : T("As selected");
        if (Catalogue.Query.Search.Length > 0)
            return T("Best match");
        return Snapshot.HasFeatured && Catalogue.Query.Since is null ? T("Featured") : T("Newest");
    }
}
