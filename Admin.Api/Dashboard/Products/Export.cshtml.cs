using System.Runtime.CompilerServices;
using Admin.Api.Rest.Products;

namespace Admin.Api.Dashboard.Products;

/// <summary>Reads the sorted IDs first and the rows in parts, so that no database connection stays open for a slow client.</summary>
[Authorize(Policy = Permissions.ViewProducts)]
internal sealed class ExportModel(AdminDbContext db, AuditLog audit) : PageModel
{
    public async Task<IActionResult> OnGetAsync(string? format, CancellationToken cancellationToken)
    {
        if (format is not ("csv" or "json" or "xlsx"))
            return NotFound();

        var filter = new ProductFilter(HttpContext, Request.Query);
        await audit.WriteAsync(HttpContext, AuditKind.Exported, "products", $"{format}{Request.QueryString}");
        var ids = await filter.FindIdsAsync(db, cancellationToken);
        var products = ReadAsync(filter, ids, cancellationToken);
        Response.StartDownload("products", format);
        if (format == "json")
            await new JsonRows<ProductBody>(products.Select(ProductBody.From)).ExecuteAsync(HttpContext);
        else if (format == "xlsx")
            await Workbook.SendAsync(Response, products.Select(ToColumns), "products");
        else
            await Csv.SendAsync(Response, ["id", "title", "image", "likes"], products.Select(ToCells));
        return new EmptyResult();
    }

    private static Dictionary<string, object> ToColumns(Product row) =>
        new()
        {
            ["id"] = row.Id,
            ["title"] = row.Title,
            ["image"] = row.Image,
            ["likes"] = row.Likes,
            ["visible"] = !row.IsHidden,
        };

    private static string[] ToCells(Product row) => [$"{row.Id}", row.Title, row.Image, $"{row.Likes}"];

    private async IAsyncEnumerable<Product> ReadAsync(
        ProductFilter filter,
        List<int> ids,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        foreach (var chunk in ids.Chunk(RowPages.Size))
        {
            var page = await RowPages.ReadPageAsync(filter.Rows(db).Where(row => chunk.Contains(row.Id)), cancellationToken);
            // Products that were deleted in the meantime are left out.
            foreach (var row in page.OrderBy(row => Array.IndexOf(chunk, row.Id)))
                yield return row;
        }
    }
}
