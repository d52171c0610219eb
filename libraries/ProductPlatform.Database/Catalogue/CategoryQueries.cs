using System.Linq.Expressions;
using ProductPlatform.Catalogue;

namespace ProductPlatform.Database.Catalogue;

/// <summary>
/// Reads and filters by <see cref="Category"/>. The indexes find the candidates with the collation of the column, and an exact comparison
/// with the stored spellings selects among them. The database therefore needs no rule of its own for case. A stored key would be missing in
/// rows that the previous release writes.
/// </summary>
public static class CategoryQueries
{
    /// <summary>MySQL and MariaDB both have this collation.</summary>
    private const string Exact = "utf8mb4_bin";

    /// <summary>Returns the categories, in <see cref="NameOrder.Default"/>. The time grows with the number of products.</summary>
    public static async Task<List<Category>> ReadCategoriesAsync<T>(this IQueryable<T> products, CancellationToken cancellationToken)
        where T : ProductColumns
    {
        var spellings = await ReadSpellingsAsync(products.Where(product => product.Category != null), cancellationToken);
        return
        [
            .. spellings
                .GroupBy(spelling => Category.GetKey(spelling.Text))
                .Select(group => new Category(group.Key, group))
                .OrderBy(category => category.Name, NameOrder.Default),
        ];
    }

    /// <summary>Returns the category with this name, which can be empty. The time grows with its number of products.</summary>
    public static async Task<Category> ReadCategoryAsync<T>(this IQueryable<T> products, string name, CancellationToken cancellationToken)
        where T : ProductColumns => Select(await ReadSimilarAsync(products, name, cancellationToken), name);

    /// <summary>
    /// Returns the category to which an address leads. If none has the name, that is the largest one whose name differs only in what the
    /// collation ignores, so <c>pates</c> leads to Pâtes.
    /// </summary>
    public static async Task<Category> FindCategoryAsync<T>(this IQueryable<T> products, string name, CancellationToken cancellationToken)
        where T : ProductColumns
    {
        var similar = await ReadSimilarAsync(products, name, cancellationToken);
        var named = Select(similar, name);
        if (named.Products > 0 || similar.Count == 0)
            return named;

        var largest = Category.ChooseLargest(similar.Select(spelling => Select(similar, spelling.Text)));
        return await products.ReadCategoryAsync(largest.Name, cancellationToken);
    }

    public static IQueryable<T> InCategory<T>(this IQueryable<T> products, Category category)
        where T : ProductColumns =>
        products
            .WhereAny(product => product.Category, category.Spellings.Select(spelling => spelling.IndexKey).Distinct())
            .WhereAny(product => EF.Functions.Collate(product.Category, Exact), category.Spellings.Select(spelling => spelling.Text));

    private static Category Select(List<CategorySpelling> spellings, string name)
    {
        var key = Category.GetKey(name);
        return new Category(name, spellings.Where(spelling => Category.GetKey(spelling.Text) == key));
    }

    private static Task<List<CategorySpelling>> ReadSimilarAsync<T>(
        IQueryable<T> products,
        string name,
        CancellationToken cancellationToken
    )
        where T : ProductColumns
    {
        var straight = Category.Straighten(name);
        if (!straight.AsSpan().ContainsAny('\'', '"'))
            return ReadSpellingsAsync(products.WhereAny(product => product.Category, Category.GetForms(name)), cancellationToken);

        // The collation distinguishes the shapes of quotation marks. The index can only narrow the search by the first letter.
        var pattern = char.IsAsciiLetter(name[0]) ? $"{name[0]}%" : "%";
        var candidates = products.Where(product => EF.Functions.Like(product.Category!, pattern));
        return ReadSpellingsAsync(candidates.WhereAny(StraightenColumn<T>(), Category.GetForms(straight)), cancellationToken);
    }

    /// <summary>Returns <see cref="Category.Straighten"/> for a query.</summary>
    private static Expression<Func<T, string?>> StraightenColumn<T>()
        where T : ProductColumns
    {
        Expression<Func<T, string?>> column = product => product.Category;
        var body = column.Body;
        foreach (var (curly, straight) in Category.QuotationMarks)
            body = Expression.Call(body, nameof(string.Replace), null, Expression.Constant(curly), Expression.Constant(straight));
        return column.Update(body, column.Parameters);
    }

    /// <summary>Groups in the order of the index first. Only the rare groups with several spellings need a temporary table.</summary>
    private static async Task<List<CategorySpelling>> ReadSpellingsAsync<T>(IQueryable<T> products, CancellationToken cancellationToken)
        where T : ProductColumns
    {
        var groups = await products
            .GroupBy(product => product.Category)
            .Select(group => new
            {
                First = group.Min(product => EF.Functions.Collate(product.Category, Exact))!,
                Last = group.Max(product => EF.Functions.Collate(product.Category, Exact))!,
                Products = group.Count(),
            })
            .ToListAsync(cancellationToken);
        List<CategorySpelling> spellings = [];
        foreach (var group in groups)
        {
            var key = group.First;
            if (group.Last == key)
            {
                spellings.Add(new CategorySpelling(key, group.Products, key));
                continue;
            }

            var counts = await products
                .Where(product => product.Category == key)
                .GroupBy(product => EF.Functions.Collate(product.Category, Exact))
                .Select(same => new { Text = same.Key!, Products = same.Count() })
                .ToListAsync(cancellationToken);
            spellings.AddRange(counts.Select(count => new CategorySpelling(count.Text, count.Products, key)));
        }

        return spellings;
    }

    /// <summary>Compares with parameters. <c>Contains</c> would write the texts into the SQL, where a line break loses its collation.</summary>
    private static IQueryable<T> WhereAny<T>(this IQueryable<T> rows, Expression<Func<T, string?>> column, IEnumerable<string> texts)
    {
        return rows.Where(Expression.Lambda<Func<T, bool>>(Compare([.. texts]), column.Parameters));

        // Halving keeps the expression flat.
        Expression Compare(string[] part) =>
            part switch
            {
                [] => Expression.Constant(false),
                [var text] => Expression.Equal(column.Body, ((Expression<Func<string>>)(() => text)).Body),
                _ => Expression.OrElse(Compare(part[..(part.Length / 2)]), Compare(part[(part.Length / 2)..])),
            };
    }
}
