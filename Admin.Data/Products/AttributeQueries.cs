using System.Linq.Expressions;
using System.Runtime.CompilerServices;
using System.Text.Json;
using ProductPlatform.Catalogue;

namespace Admin.Data.Products;

/// <summary>
/// Reads and filters by attributes. The server compares the exact spellings that a directory has found, so it needs no rule of its own
/// for case. Each query reads all products that have attributes.
/// </summary>
public static class AttributeQueries
{
    /// <summary>For its retries, EF Core keeps the whole result of a query in memory.</summary>
    private const int RowsPerQuery = 2000;

    /// <summary>Returns the names and values of the products, with their exact counts.</summary>
    public static ValueTask<AttributeDirectory> ReadAttributesAsync(
        this IQueryable<Product> products,
        CancellationToken cancellationToken
    ) => AttributeDirectory.Empty.AddAsync(products.ListAttributesAsync(cancellationToken));

    /// <param name="directory">Has all spellings of the products.</param>
    public static IQueryable<T> Matching<T>(this IQueryable<T> products, AttributeFilter filter, AttributeDirectory directory)
        where T : ProductColumns =>
        filter.Chosen.Aggregate(products, (matching, chosen) =>
            matching.ContainingAny(
                directory.Find(chosen.Name) is { } used
                    ? from name in used.Name.Spellings.Keys
                    from value in chosen.Values.Select(used.FindValue).OfType<UsedText>()
                    from spelling in value.Spellings.Keys
                    select ProductAttributes.Empty.With(name, spelling).ToString()
                    : []
            )
        );

    /// <summary>Returns the products that have any value for a name.</summary>
    public static IQueryable<T> WithAttribute<T>(this IQueryable<T> products, UsedAttribute attribute)
        where T : ProductColumns =>
        products.ContainingAny(
            attribute.Name.Spellings.Keys.Select(name => JsonSerializer.Serialize(new Dictionary<string, string[]> { [name] = [] }))
        );

    public static async IAsyncEnumerable<ProductAttributes> ListAttributesAsync(
        this IQueryable<Product> products,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var last = 0;
        while (true)
        {
            var rows = await products
                .Where(product => product.Id > last && product.AttributesJson != null)
                .OrderBy(product => product.Id)
                .Select(product => new { product.Id, product.AttributesJson })
                .Take(RowsPerQuery)
                .ToListAsync(cancellationToken);
            foreach (var row in rows)
                yield return ProductAttributes.FromStored(row.AttributesJson);
            if (rows.Count < RowsPerQuery)
                yield break;

            last = rows[^1].Id;
        }
    }

    /// <summary>
    /// Gives products their attributes back that version 1.4.0 has restored after a rollback. It doesn't copy that column from the history.
    /// The shop has kept them.
    /// </summary>
    public static Task RecoverAttributesAsync(this AdminDbContext db, CancellationToken cancellationToken)
    {
        var bit = MemberSet.From(ProductMembers.Attributes).Bits;
        return db.Database.ExecuteSqlAsync(
            $"""
            UPDATE product
            JOIN product_history AS entry ON entry.product_id = product.id AND entry.version = (
                SELECT MAX(known.version) FROM product_history AS known
                WHERE known.product_id = product.id AND known.had_other_members & {bit} <> 0
            )
            SET product.attributes = entry.attributes
            WHERE product.attributes IS NULL AND product.had_other_members & {bit} <> 0 AND entry.attributes IS NOT NULL
            """,
            cancellationToken
        );
    }

    internal static void MapAttributeQueries(this ModelBuilder model) =>
        model.HasDbFunction(((Func<string?, string, bool>)JsonContains).Method).HasName("JSON_CONTAINS").IsBuiltIn();

    private static bool JsonContains(string? document, string part) =>
        throw new NotSupportedException("Only queries can call this method.");

    private static IQueryable<T> ContainingAny<T>(this IQueryable<T> products, IEnumerable<string> parts)
        where T : ProductColumns
    {
        var product = Expression.Parameter(typeof(T));
        var column = Expression.Property(product, nameof(ProductColumns.AttributesJson));
        var method = ((Func<string?, string, bool>)JsonContains).Method;
        // A lambda makes each text a parameter.
        var conditions = parts.Select(Expression (part) => Expression.Call(method, column, ((Expression<Func<string>>)(() => part)).Body));
        return products.Where(
            Expression.Lambda<Func<T, bool>>(conditions.DefaultIfEmpty(Expression.Constant(false)).Aggregate(Expression.OrElse), product)
        );
    }
}
