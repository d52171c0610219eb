using System.Runtime.CompilerServices;
using System.Text.Json.Serialization;
using Admin.Application.Lists;
using Admin.Data.Shop;
using Admin.Importing.Formats;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Products;

/// <summary>Reads the sorted IDs first and the rows in parts, so that no database connection stays open for a slow client.</summary>
[Authorize(Policy = Permissions.ViewProducts)]
internal sealed class ExportModel(AdminDbContext db, ExportOperations exports, ShopStore shop) : PageModel
{
    private const string AllColumns = "all";
    private const string BasicColumns = "basic";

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
        var isBasic = columns == BasicColumns;
        if (format == "json")
        {
            Response.StartDownload("products", format);
            await new JsonRows<JsonProduct>(products.Select(product => JsonProduct.From(product, isBasic))).ExecuteAsync(HttpContext);
            return new EmptyResult();
        }

        var table = isBasic ? ExportColumns.Basic : await FindColumnsAsync(filter, ids, cancellationToken);
        if (!table.CanBeImported)
        {
            return BadRequest(
                T(
                    "The attributes of these products have more than {0} names. Export fewer products at once, or export them as JSON.",
                    ExportColumns.MaxAttributes
                )
            );
        }

        Response.StartDownload("products", format);
        if (format == "xlsx")
            await Response.SendWorkbookAsync("products", table.GetHeadings(), products.Select(table.GetCells));
        else
            await Response.SendCsvAsync(table.GetHeadings(), products.Select(table.GetTexts));
        return new EmptyResult();
    }

    private async Task<ExportColumns> FindColumnsAsync(ProductFilter filter, List<int> ids, CancellationToken cancellationToken)
    {
        var attributes = ids.Chunk(RowPages.Size)
            .ToAsyncEnumerable()
            .SelectMany(chunk => filter.Rows(db).Where(row => chunk.Contains(row.Id)).ListAttributesAsync(cancellationToken));
        var settings = await shop.ReadAsync(cancellationToken);
        var columns = await ExportColumns.FindAsync(attributes, settings, cancellationToken);
        return columns.WithPrivateValues(settings, await db.CurrentNotes().AnyAsync(cancellationToken));
    }

    private async IAsyncEnumerable<ProductSnapshot> ReadAsync(
        ProductFilter filter,
        List<int> ids,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        foreach (var chunk in ids.Chunk(RowPages.Size))
        {
            var page = await RowPages.ReadPageAsync(filter.Rows(db).Where(row => chunk.Contains(row.Id)), cancellationToken);
            var notes = await db.ReadNotesAsync(chunk, cancellationToken);
            // Products that were deleted in the meantime are left out.
            foreach (var row in page.OrderBy(row => Array.IndexOf(chunk, row.Id)))
                yield return row.ToSnapshot(notes.GetValueOrDefault(row.Id));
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
        internal static JsonProduct From(ProductSnapshot product, bool isBasic) =>
            new(
                product.Id,
                product.Content.Title,
                product.Content.Image,
                product.Likes,
                Visible: isBasic ? null : !product.IsHidden,
                Details: isBasic ? null : MemberSet.Known.Format(product.Content)
            );
    }
}
