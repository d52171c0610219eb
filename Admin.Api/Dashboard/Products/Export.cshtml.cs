using System.Runtime.CompilerServices;
using System.Text.Json.Serialization;
using Admin.Application.Lists;
using Admin.Importing.Fields;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Products;

/// <summary>Reads the sorted IDs first and the rows in parts, so that no database connection stays open for a slow client.</summary>
[Authorize(Policy = Permissions.ViewProducts)]
internal sealed class ExportModel(AdminDbContext db, ExportOperations exports) : PageModel
{
    private const string AllColumns = "all";
    private const string BasicColumns = "basic";

    private static readonly ProductField[] BasicFields = [ProductField.Id, ProductField.Title, ProductField.Image, ProductField.Likes];

    public async Task<IActionResult> OnGetAsync(string? format, string? columns, CancellationToken cancellationToken)
    {
        if (format is not ("csv" or "json" or "xlsx"))
            return NotFound();
        if (columns is not (null or AllColumns or BasicColumns))
            return BadRequest($"The value of 'columns' is not valid. Use {AllColumns} or {BasicColumns}, or omit it.");

        var filter = new ProductFilter(HttpContext, Request.Query);
        await exports.BeginProductsAsync(this.Actor, $"{format}{Request.QueryString}");
        var ids = await filter.FindIdsAsync(db, cancellationToken);
        var products = ReadAsync(filter, ids, cancellationToken);
        Response.StartDownload("products", format);
        var isBasic = columns == BasicColumns;
        var fields = isBasic ? BasicFields : [.. ProductField.All];
        if (format == "json")
        {
            await new JsonRows<JsonProduct>(products.Select(product => JsonProduct.From(product, isBasic))).ExecuteAsync(HttpContext);
        }
        else if (format == "xlsx")
        {
            var rows = products.Select(product => ToCells(product.ToSnapshot(), fields));
            await Response.SendWorkbookAsync("products", [.. fields.Select(field => field.Name)], rows);
        }
        else
        {
            var rows = products.Select(product => ToTexts(product.ToSnapshot(), fields));
            await Response.SendCsvAsync(Array.ConvertAll(fields, field => field.Name), rows);
        }

        return new EmptyResult();
    }

    private static object[] ToCells(ProductSnapshot product, ProductField[] fields) =>
        Array.ConvertAll(fields, field => field.Export(product));

    private static string[] ToTexts(ProductSnapshot product, ProductField[] fields) =>
        Array.ConvertAll(fields, field => field.ExportText(product));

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

    private sealed record JsonProduct(
        int Id,
        string Title,
        string Image,
        ulong Likes,
        [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] bool? Visible,
        [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] IReadOnlyDictionary<string, object?>? Details
    )
    {
        internal static JsonProduct From(Product product, bool isBasic) =>
            new(
                product.Id,
                product.Title,
                product.Image,
                product.Likes,
                Visible: isBasic ? null : product.HiddenAt is null,
                Details: isBasic ? null : MemberSet.Known.Format(product.Content)
            );
    }
}
