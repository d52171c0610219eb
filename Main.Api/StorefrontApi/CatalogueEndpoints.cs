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

/// <summary>A part of a list of products.</summary>
/// <param name="Next">Pass this cursor as `after` to get the next page. It is null on the last page.</param>
/// <param name="Similar">The number of items at the end of this page that have only words similar to those of the search.</param>
internal sealed record ProductPage(IReadOnlyList<ProductResponse> Items, string? Next, int Similar);

internal static class CatalogueEndpoints
{
    private const string BestSort = "best";
    private const string SortRule = "Use newest, best, featured, likes, price or -price.";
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
        catalogue.MapGetAndHead("/shop", GetShopAsync).WithName("getShop").WithSummary("Get the shop's texts, look and categories");
        catalogue
            .MapGetAndHead("/products", ListAsync)
            .WithName("browseProducts")
            .WithSummary("Search, filter and sort products")
            .WithDescription(
                "The search finds what the shop's does, also with typing errors. `best` is the order of the shop's home page, and with a search "
                    + "that of the best match. In both orders by price, products without one come last."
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

    private static async Task<Ok<ShopResponse>> GetShopAsync(HttpContext context, CatalogueReader catalogue)
    {
        var reading = await catalogue.GetAsync(context);
        return TypedResults.Ok(ShopResponse.From(reading.Identity, reading.Snapshot.Categories.Arrange(reading.Identity)));
    }

    private static async Task<Results<Ok<ProductPage>, ValidationProblem>> ListAsync(
        HttpContext context,
        CatalogueReader catalogue,
        [MaxLength(SearchText.MaxLength)] string? search,
        [Text(nameof(ProductMembers.Category))] string? category,
        [Description(AttributeRule)] string[]? attribute,
        [Description(PriceRule)] string? minPrice,
        [Description(PriceRule)] string? maxPrice,
        [Description(AvailableRule)] bool? available,
        Cursor<ProductPosition>? after,
        [AllowedValues("newest", BestSort, "featured", "likes", "price", "-price", ErrorMessage = SortRule), Description(SortRule)]
            string sort = "newest",
        [Range(1, Paging.MaxLimit)] int limit = Paging.DefaultLimit,
        CancellationToken cancellationToken = default
    )
    {
        var filter = ProductFilter.Parse(attribute ?? [], minPrice, maxPrice, available?.ToString());
        if (filter.Errors.Count > 0)
            return TypedResults.ValidationProblem(filter.Errors);

        var reading = await catalogue.GetAsync(context);
        var identity = reading.Identity;
        var order = sort == BestSort ? FoundProducts.BestFirst : ProductOrder.Parse(sort)!.Value.ForApi(identity);
        var found = FoundProducts.Find(reading.Catalogue, identity, CreateQuery(reading, search, category, filter), order);

        // The cursor has the values by which the snapshot is sorted. A newer price would make the next page skip other products.
        var (rows, next) = ListAfter(after?.Position, found, order, reading.Snapshot)
            .Take(limit + 1)
            .ToList()
            .ToPage(limit, row => row, row => row.Product.GetPosition(order, identity) with { Group = row.Group });
        var items = await catalogue.ReadAsync(rows.Select(row => row.Product), cancellationToken);
        var similar = rows.Where(row => row.Group == found.Exact.Count).Select(row => row.Product.Id).ToHashSet();
        return TypedResults.Ok(
            new ProductPage(ProductResponse.From(items, identity, context.Request), next, items.Count(item => similar.Contains(item.Id)))
        );
    }

    private static IEnumerable<(int Group, Listing Product)> ListAfter(
        ProductPosition? last,
        FoundProducts found,
        Sorting order,
        CatalogueSnapshot snapshot
    ) =>
        from part in found.Groups.Index().Skip(last?.Group ?? 0)
        let ids = part.Index == last?.Group ? part.Item.After(Rank.From(last, order)) : part.Item.From(0)
        from product in snapshot.Find(ids)
        select (part.Index, product);

    private static async Task<Results<Ok<FiltersResponse>, ValidationProblem>> CountAsync(
        HttpContext context,
        CatalogueReader catalogue,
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

        var reading = await catalogue.GetAsync(context);
        var query = CreateQuery(reading, search, category, filter);
        var found = FoundProducts.Find(reading.Catalogue, reading.Identity, query, Sorting.Newest);
        return TypedResults.Ok(
            new FiltersResponse(found.Groups.Sum(part => part.Count), found.List.CountValues().ConvertAll(FilterResponse.From))
        );
    }

    private static CatalogueQuery CreateQuery(ShopReading reading, string? search, string? category, ProductFilter filter)
    {
        var categories = reading.Snapshot.Categories;
        var name = reading.FindNewName(category) ?? category;
        return CatalogueQuery.All with
        {
            Search = search?.Trim() ?? "",
            Category = string.IsNullOrEmpty(name) ? null : categories.Find(name).Name,
            Filter = filter,
        };
    }

    private static async Task<Results<Ok<ProductResponse>, ProblemHttpResult>> GetAsync(
        int id,
        HttpContext context,
        CatalogueReader catalogue,
        CancellationToken cancellationToken
    )
    {
        var reading = await catalogue.GetAsync(context, id);
        var items = await catalogue.ReadAsync(reading.Snapshot.Find([id]), cancellationToken);
        return ProductResponse.From(items, reading.Identity, context.Request) is [var product]
            ? TypedResults.Ok(product)
            : ProductNotFound();
    }
}
