using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Main.Api.Catalogue;
using Main.Api.Catalogue.Memory;
using Main.Api.Storefront.Caching;
using Microsoft.AspNetCore.Http.HttpResults;
using ProductPlatform.Catalogue;
using ProductPlatform.Search;
using ProductPlatform.Web.Versioned;

namespace Main.Api.StorefrontApi;

/// <param name="Currency">The ISO 4217 code of all prices.</param>
/// <param name="Categories">The categories of the visible products, in the owner's order or else by name.</param>
/// <param name="PriceNote">The text that belongs beneath each price, such as "incl. VAT, plus shipping".</param>
/// <param name="Language">The ISO 639-1 code of the language of the shop's texts.</param>
/// <param name="Country">The ISO 3166 alpha-2 code of the shop's country.</param>
/// <param name="Announcement">The line above each page.</param>
/// <param name="TimeZone">The IANA name of the shop's time zone. Null means UTC.</param>
internal sealed record ShopResponse(
    string Name,
    string Currency,
    IReadOnlyList<string> Categories,
    string? PriceNote,
    string? Language,
    string? Country,
    string? Announcement,
    string? TimeZone
);

internal static class CatalogueEndpoints
{
    private const string SortRule = "Use newest, featured, likes, price or -price.";
    private const string AttributeRule =
        "A name and a value, such as Material:Teak. Repeat it: a product needs one of the values for each name.";
    private const string PriceRule = "A price such as 19.90, which is included. A product without a price that visitors see doesn't match.";
    private const string AvailableRule = "With true, only products that are neither sold out nor reserved match.";

    internal static void Map(RouteGroupBuilder api)
    {
        var catalogue = api.MapGroup("")
            .WithTags("Storefront")
            .WithMetadata(
                new SharedResponseAttribute("search", "category", "sort", "limit", "after") { IsPage = false, TakesFilter = true }
            );
        catalogue.MapGetAndHead("/shop", GetShopAsync).WithName("getShop").WithSummary("Get the shop's name, currency and categories");
        catalogue
            .MapGetAndHead("/products", ListAsync)
            .WithName("browseProducts")
            .WithSummary("Search, filter and sort products")
            .WithDescription(
                "The search covers titles, SKUs, categories and the values of attributes. In both orders by price, products without one come last."
            )
            .ProducesValidationProblem();
        catalogue
            .MapGetAndHead("/filters", CountAsync)
            .WithName("getFilters")
            .WithSummary("Count the products of a list by the values of their attributes")
            .ProducesValidationProblem();
        catalogue.MapGetAndHead("/products/{id:int}", GetAsync).WithName("getProduct").WithSummary("Get a product").ProducesProblem(404);
    }

    internal static ProblemHttpResult ProductNotFound() =>
        TypedResults.Problem("The product isn't in the shop.", statusCode: StatusCodes.Status404NotFound);

    private static async Task<Ok<ShopResponse>> GetShopAsync(HttpContext context, CurrentShop shop, CatalogueReader catalogue)
    {
        var identity = await shop.GetIdentityAsync();
        var categories = (await catalogue.GetAsync(context)).Categories.Arrange(identity);
        return TypedResults.Ok(
            new ShopResponse(
                identity.Name,
                identity.Currency,
                [.. categories.Select(category => category.Name)],
                identity.PriceNote,
                identity.Language,
                identity.Country,
                identity.Announcement,
                identity.TimeZone
            )
        );
    }

    private static async Task<Results<Ok<Page<ProductResponse>>, ValidationProblem>> ListAsync(
        HttpContext context,
        CatalogueReader catalogue,
        CurrentShop shop,
        RenamedCategories renamed,
        [MaxLength(SearchText.MaxLength)] string? search,
        [Text(nameof(ProductMembers.Category))] string? category,
        [Description(AttributeRule)] string[]? attribute,
        [Description(PriceRule)] string? minPrice,
        [Description(PriceRule)] string? maxPrice,
        [Description(AvailableRule)] bool? available,
        Cursor<ProductPosition>? after,
        [AllowedValues("newest", "featured", "likes", "price", "-price", ErrorMessage = SortRule), Description(SortRule)]
            string sort = "newest",
        [Range(1, Paging.MaxLimit)] int limit = Paging.DefaultLimit,
        CancellationToken cancellationToken = default
    )
    {
        var filter = ProductFilter.Parse(attribute ?? [], minPrice, maxPrice, available?.ToString());
        if (filter.Errors.Count > 0)
            return TypedResults.ValidationProblem(filter.Errors);

        var state = await catalogue.GetWithIndexesAsync(context);
        var snapshot = state.Snapshot;
        var identity = await shop.GetIdentityAsync();
        var order = ProductOrder.Parse(sort)!.Value.ForApi(identity);
        var (list, matches) = await FindAsync(state, identity, renamed, search, category, filter);
        var selection = list.Select(order, matches);
        var ids = after is { } cursor ? selection.After(Rank.From(cursor.Position, order)) : selection.From(0);

        // The cursor has the values by which the snapshot is sorted. A newer price would make the next page skip other products.
        List<Listing> listed = [.. snapshot.Find(ids.Take(limit + 1))];
        var (products, next) = listed.ToPage(limit, product => product, product => product.GetPosition(order, identity));
        var items = await catalogue.ReadAsync(products, cancellationToken);
        return TypedResults.Ok(new Page<ProductResponse>([.. items.Select(item => ProductResponse.From(item, identity))], next));
    }

    private static async Task<Results<Ok<FiltersResponse>, ValidationProblem>> CountAsync(
        HttpContext context,
        CatalogueReader catalogue,
        CurrentShop shop,
        RenamedCategories renamed,
        [MaxLength(SearchText.MaxLength)] string? search,
        [Text(nameof(ProductMembers.Category))] string? category,
        [Description(AttributeRule)] string[]? attribute,
        [Description(PriceRule)] string? minPrice,
        [Description(PriceRule)] string? maxPrice,
        [Description(AvailableRule)] bool? available
    )
    {
        var filter = ProductFilter.Parse(attribute ?? [], minPrice, maxPrice, available?.ToString());
        if (filter.Errors.Count > 0)
            return TypedResults.ValidationProblem(filter.Errors);

        var state = await catalogue.GetWithIndexesAsync(context);
        var (list, matches) = await FindAsync(state, await shop.GetIdentityAsync(), renamed, search, category, filter);
        return TypedResults.Ok(
            new FiltersResponse(list.Select(Sorting.Newest, matches).Count, list.CountValues().ConvertAll(FilterResponse.From))
        );
    }

    private static async ValueTask<(FilteredList List, TitleMatches? Matches)> FindAsync(
        CatalogueState state,
        ShopIdentity shop,
        RenamedCategories renamed,
        string? search,
        string? category,
        ProductFilter filter
    )
    {
        var categories = state.Snapshot.Categories;
        var matches = string.IsNullOrWhiteSpace(search) ? null : state.Titles.Find(new TitleQuery(search));
        var name = await renamed.FindNewNameAsync(categories, category) ?? category;
        var current = string.IsNullOrEmpty(name) ? null : categories.Find(name).Name;
        return (new FilteredList(state.Snapshot, shop, filter, current, matches is null ? null : [matches]), matches);
    }

    private static async Task<Results<Ok<ProductResponse>, ProblemHttpResult>> GetAsync(
        int id,
        HttpContext context,
        CatalogueReader catalogue,
        CurrentShop shop,
        CancellationToken cancellationToken
    )
    {
        var snapshot = await catalogue.GetAsync(context);
        return await catalogue.ReadAsync(snapshot.Find([id]), cancellationToken) is [var item]
            ? TypedResults.Ok(ProductResponse.From(item, await shop.GetIdentityAsync()))
            : ProductNotFound();
    }
}
