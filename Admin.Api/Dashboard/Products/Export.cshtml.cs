using System.Runtime.CompilerServices;
using System.Text.Json.Serialization;
using Admin.Api.Fields;
using Admin.Api.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Products;

/// <summary>Reads the sorted IDs first and the rows in parts, so that no database connection stays open for a slow client.</summary>
[Authorize(Policy = Permissions.ViewProducts)]
internal sealed class ExportModel(AdminDbContext db, AuditLog audit) : PageModel
{
    internal const string AllColumns = "all";
    private const string BasicColumns = "basic";

    private static readonly ProductField[] BasicFields = [ProductField.Id, ProductField.Title, ProductField.Image, ProductField.Likes];

    /// <summary>Programs that name no columns rely on these, so later fields aren't among them.</summary>
    private static readonly ProductField[] DefaultFields = [.. ProductField.All.TakeWhile(field => field != ProductField.Gallery)];

    /// <param name="columns">Without it, the columns of a CSV or JSON file depend on its products.</param>
    public async Task<IActionResult> OnGetAsync(string? format, string? columns, CancellationToken cancellationToken)
    {
        if (format is not ("csv" or "json" or "xlsx"))
            return NotFound();
        if (columns is not (null or AllColumns or BasicColumns))
            return BadRequest($"The value of 'columns' is not valid. Use {AllColumns} or {BasicColumns}, or omit it.");

        var filter = new ProductFilter(HttpContext, Request.Query);
        await audit.WriteAsync(HttpContext, AuditKind.Exported, AuditPhrase.Products, $"{format}{Request.QueryString}");
        var ids = await filter.FindIdsAsync(db, cancellationToken);
        var products = ReadAsync(filter, ids, cancellationToken);
        Response.StartDownload("products", format);
        var fields = columns switch
        {
            BasicColumns => BasicFields,
            AllColumns => [.. ProductField.All],
            _ => DefaultFields,
        };
        if (format == "json")
        {
            await new JsonRows<JsonProduct>(products.Select(product => JsonProduct.From(product, columns))).ExecuteAsync(HttpContext);
        }
        else if (format == "xlsx")
        {
            var rows = products.Select(product => fields.Select(field => field.Export(product)).ToArray());
            await WorkbookWriter.SendAsync(Response, "products", [.. fields.Select(field => field.Name)], rows);
        }
        else
        {
            if (columns is null)
                fields = await FindCsvFieldsAsync(filter, ids, cancellationToken);
            var rows = products.Select(product => Array.ConvertAll(fields, field => ToText(field.Export(product))));
            await Csv.SendAsync(Response, Array.ConvertAll(fields, field => field.Name), rows);
        }

        return new EmptyResult();
    }

    /// <summary>Programs expect four columns. Further ones appear only if the file would otherwise lose the visibility or details.</summary>
    private async Task<ProductField[]> FindCsvFieldsAsync(ProductFilter filter, List<int> ids, CancellationToken cancellationToken)
    {
        if (await ContainsAnyAsync(filter.Rows(db).Where(product => product.HadDetails)))
            return DefaultFields;

        var hasHidden = await ContainsAnyAsync(db.Products.Where(product => product.HiddenAt != null));
        return [.. DefaultFields.Where(field => field is not DetailField && (hasHidden || field != ProductField.Visible))];

        async Task<bool> ContainsAnyAsync(IQueryable<Product> products) =>
            (await products.Select(product => product.Id).ToHashSetAsync(cancellationToken)).Overlaps(ids);
    }

    private static string ToText(object value) =>
        value is decimal price ? PriceText.Format(price) : Convert.ToString(value, CultureInfo.InvariantCulture) ?? "";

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
        internal static JsonProduct From(Product product, string? columns)
        {
            var basic = new JsonProduct(product.Id, product.Title, product.Image, product.Likes, Visible: null, Details: null);
            return columns switch
            {
                AllColumns => basic with
                {
                    Visible = product.HiddenAt is null,
                    Details = DetailMembers.From(product.Content, MemberSet.Known),
                },
                null when product.HadDetails => basic with { Details = DetailMembers.From(product.Content, MemberSet.First) },
                _ => basic,
            };
        }
    }
}
