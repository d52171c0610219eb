using System.Text;
using static ProductPlatform.Catalogue.UnicodeText;

namespace ProductPlatform.Catalogue;

/// <summary>
/// The products whose categories are equal except for case and the shape of quotation marks. Accents, width, and ß instead of ss make
/// another category, although the collation of the database ignores them.
/// </summary>
public sealed class Category
{
    /// <summary>Phones type these marks where a computer's keyboard has the straight ones.</summary>
    public static readonly IReadOnlyList<(string Curly, string Straight)> QuotationMarks =
    [
        ("’", "'"),
        ("‘", "'"),
        ("‚", "'"),
        ("ʼ", "'"),
        ("“", "\""),
        ("”", "\""),
        ("„", "\""),
    ];

    /// <param name="name">The name if no product has the category.</param>
    public Category(string name, IEnumerable<CategorySpelling> spellings)
    {
        Spellings =
        [
            .. spellings.OrderByDescending(spelling => spelling.Products).ThenBy(spelling => spelling.Text, StringComparer.Ordinal),
        ];
        Name = Spellings is [var usual, ..] ? usual.Text : name;
        Products = Spellings.Sum(spelling => spelling.Products);
    }

    /// <summary>The spelling that most products have.</summary>
    public string Name { get; }

    public int Products { get; }

    public IReadOnlyList<CategorySpelling> Spellings { get; }

    /// <summary>Returns a category without products.</summary>
    public static Category Empty(string name) => new(name, []);

    /// <summary>Chooses among the categories whose names are similar to that of an address.</summary>
    public static Category ChooseLargest(IEnumerable<Category> categories) =>
        categories.OrderByDescending(category => category.Products).ThenBy(category => category.Name, StringComparer.Ordinal).First();

    /// <summary>Returns a text that is equal for all names of one category.</summary>
    public static string GetKey(string name) =>
        // Upper case unites σ and ς, and lower case ẞ and ß. The invariant culture leaves out the Turkish İ.
        Normalize(
            Normalize(Straighten(name), NormalizationForm.FormC).Replace('İ', 'I').ToUpperInvariant().ToLowerInvariant(),
            NormalizationForm.FormC
        );

    public bool HasName(string name) => GetKey(name) == GetKey(Name);

    /// <summary>Returns the category with more or fewer products in one spelling. The result is for lists in memory, not for queries.</summary>
    public Category Add(string text, int products)
    {
        var count = products + Spellings.Where(spelling => spelling.Text == text).Sum(spelling => spelling.Products);
        var others = Spellings.Where(spelling => spelling.Text != text);
        return new Category(Name, count == 0 ? others : others.Append(new CategorySpelling(text, count, IndexKey: text)));
    }

    public static string Straighten(string name)
    {
        foreach (var (curly, straight) in QuotationMarks)
            name = name.Replace(curly, straight, StringComparison.Ordinal);
        return name;
    }

    /// <summary>
    /// Returns the forms of a name that a server may take for different texts. MySQL separates й from и with a combining accent, and
    /// doesn't know the case of recent letters.
    /// </summary>
    public static IEnumerable<string> GetForms(string name) =>
        new[] { name, name.ToUpperInvariant(), name.ToLowerInvariant() }
            .SelectMany(text => new[] { text, Normalize(text, NormalizationForm.FormC), Normalize(text, NormalizationForm.FormD) })
            .Distinct();
}

/// <summary>A text that products have as their category.</summary>
/// <param name="IndexKey">One text for all spellings that are equal in the collation of the database.</param>
public sealed record CategorySpelling(string Text, int Products, string IndexKey);
