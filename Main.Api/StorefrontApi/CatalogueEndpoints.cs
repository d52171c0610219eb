using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Main.Api.Catalogue;
using Main.Api.Storefront.Caching;
using Main.Data.Browsing;
using Microsoft.AspNetCore.Http.HttpResults;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Searching;
using ProductPlatform.Database.Transactions;
using ProductPlatform.Web.Versioned;

namespace Main.Api.StorefrontApi;

/// <param name="Currency">The ISO 4217 code of all prices.</param>
/// <param name="Categories">The categories of the visible products, sorted by name.</param>
/// <param name="PriceNote">The text that belongs beneath each price, such as "incl. VAT, plus shipping".</param>
internal sealed record ShopResponse(string Name, string Currency, IReadOnlyList<string> Categories, string? PriceNote);

internal static class CatalogueEndpoints
{
    private const string SortRule = "Use newest, featured, likes, price or -price.";

    internal static void Map(RouteGroupBuilder api)
    {
        var catalogue = api.MapGroup("")
            .WithTags("Storefront")
            .WithMetadata(new SharedResponseAttribute("search", "category", "sort", "limit", "after") { IsPage = false });
        catalogue.MapGetAndHead("/shop", GetShopAsync).WithName("getShop").WithSummary("Get the shop's name, currency and categories");
        catalogue
            .MapGetAndHead("/products", ListAsync)
            .WithName("browseProducts")
            .WithSummary("Search and sort products")
            .WithDescription("The search covers titles, SKUs and categories. In both orders by price, products without one come last.")
            .ProducesValidationProblem();
        catalogue.MapGetAndHead("/products/{id:int}", GetAsync).WithName("getProduct").WithSummary("Get a product").ProducesProblem(404);
    }

    internal static ProblemHttpResult ProductNotFound() =>
        TypedResults.Problem("The product isn't in the shop.", statusCode: StatusCodes.Status404NotFound);

    private static async Task<Ok<ShopResponse>> GetShopAsync(CurrentShop shop, CurrentSummary summary)
    {
        var identity = await shop.GetAsync();
        var categories = (await summary.GetAsync()).Categories;
        return TypedResults.Ok(
            new ShopResponse(identity.Name, identity.Currency, [.. categories.Select(category => category.Name)], identity.PriceNote)
        );
    }

    private static async Task<Ok<Page<ProductResponse>>> ListAsync(
        MainDbContext db,
        ProductTitles titles,
        CurrentSummary summary,
        RenamedCategories renamed,
        [MaxLength(SearchText.MaxLength)] string? search,
        [Text(nameof(ProductRules.Category))] string? category,
        Cursor<ProductPosition>? after,
        [AllowedValues("newest", "featured", "likes", "price", "-price", ErrorMessage = SortRule), Description(SortRule)]
            string sort = "newest",
        [Range(1, Paging.MaxLimit)] int limit = Paging.DefaultLimit,
        CancellationToken cancellationToken = default
    )
    {
        var matches = string.IsNullOrWhiteSpace(search) ? null : await titles.FindAsync(new TitleQuery(search), cancellationToken);
        var name = await renamed.FindNewNameAsync(db, category, cancellationToken) ?? category;
        var found = string.IsNullOrEmpty(name) ? null : await summary.FindCategoryAsync(db, name, cancellationToken);
        var order = ProductOrder.Parse(sort)!.Value;
        var selection = new ProductSelection(db, order, found, matches);

        // The cursor needs the values by which the IDs were sorted. A newer price would make the next page skip other products.
        var items = await db.InSnapshotAsync(
            async token => await Item.ReadAsync(db, await selection.ListAfterAsync(after?.Position, limit + 1, token), token),
            cancellationToken
        );
        return TypedResults.Ok(items.ToPage(limit, ProductResponse.From, item => item.GetPosition(order)));
    }

    private static async Task<Results<Ok<ProductResponse>, ProblemHttpResult>> GetAsync(
        int id,
        MainDbContext db,
        CancellationToken cancellationToken
    ) => await Item.ReadAsync(db, [id], cancellationToken) is [var item] ? TypedResults.Ok(ProductResponse.From(item)) : ProductNotFound();
}
