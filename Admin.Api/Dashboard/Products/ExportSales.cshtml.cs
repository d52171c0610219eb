using Admin.Application.Lists;
using Admin.Importing.Fields;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Products;

/// <summary>Downloads the sales of a list for an accountant: by date, with their total, and without the notes.</summary>
[Authorize(Policy = Permissions.ViewProducts)]
internal sealed class ExportSalesModel(AdminDbContext db, ExportOperations exports) : PageModel
{
    private const string Format = "xlsx";

    public async Task<IActionResult> OnGetAsync(CancellationToken cancellationToken)
    {
        var filter = new ProductFilter(HttpContext, Request.Query);
        await exports.BeginProductsAsync(this.Actor, $"{Format}{Request.QueryString}");
        var shop = await HttpContext.ReadShopAsync();
        var calendar = ShopCalendar.For(shop);
        var listed = (await filter.FindIdsAsync(db, cancellationToken)).ToHashSet();
        var sold = await db
            .Products.Where(row => row.SoldOut)
            .OrderBy(row => row.SoldAt)
            .ThenBy(row => row.Id)
            .Select(row => new
            {
                row.Id,
                row.SoldAt,
                row.Title,
                row.Sku,
                row.Category,
                row.DealPrice,
            })
            .ToListAsync(cancellationToken);
        sold.RemoveAll(row => !listed.Contains(row.Id));

        string[] headings =
        [
            PrivateField.SoldOn.Label,
            ProductField.Id.Label,
            ProductField.Title.Label,
            ProductField.Sku.Label,
            ProductField.Category.Label,
            $"{PrivateField.SoldFor.Label} ({shop.Currency})",
        ];
        var rows = sold.Select(row =>
                new object[]
                {
                    row.SoldAt is { } at ? calendar.GetDay(at) : "",
                    row.Id,
                    row.Title,
                    row.Sku ?? "",
                    row.Category ?? "",
                    row.DealPrice is { } price ? price : "",
                }
            )
            .Append([T("Total"), "", "", "", "", sold.Sum(row => row.DealPrice ?? 0)]);
        Response.StartDownload($"sales-{filter.Sold?.Text ?? "all"}", Format);
        await Response.SendWorkbookAsync("sales", headings, rows.ToAsyncEnumerable());
        return new EmptyResult();
    }
}
