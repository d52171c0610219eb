using Admin.Api.Fields;
using Admin.Api.Languages;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Products.Bulk;

/// <summary>A product in the list with editable titles and pictures.</summary>
/// <param name="Before">The product when the page was opened. Its version shows whether it has changed since.</param>
internal sealed record ListRow(ProductEdit Before, ProductContent Content)
{
    private static readonly ContentField[] EditedFields = [ProductField.Title, ProductField.Image];

    internal int Id => Before.Id;

    internal bool IsChanged => !Matches(Before);

    /// <summary>Returns the values to save. An unchanged field keeps the stored value.</summary>
    internal ProductEdit Edit(ProductEdit stored) =>
        Before with
        {
            Content = ContentField.CreatePatch(FindDifferences(Before), Content)(stored.Content),
        };

    internal IReadOnlyDictionary<string, string[]> Errors { get; init; } = new Dictionary<string, string[]>();

    /// <summary>The other user whose change prevents this row from being saved.</summary>
    internal string? ConflictingUser { get; init; }
    internal bool IsDeleted { get; init; }

    internal bool IsSkipped => Errors.Count > 0 || ConflictingUser is not null || IsDeleted;

    internal static ListRow From(ProductEdit product) => new(product, product.Content);

    /// <summary>Reads the rows of a form and ignores incomplete ones.</summary>
    internal static List<ListRow> Read(IFormCollection form, int maxRows) =>
        [
            .. form["id"]
                .Select(Numbers.ParsePositive)
                .OfType<int>()
                .Distinct()
                .Take(maxRows)
                .Select(id => ReadRow(form, id))
                .OfType<ListRow>(),
        ];

    private static ListRow? ReadRow(IFormCollection form, int id)
    {
        string? Value(string name) => form[$"{name}-{id}"].LastOrDefault();

        return
            long.TryParse(Value("version"), NumberStyles.None, CultureInfo.InvariantCulture, out var version)
            && Value("title") is { } title
            && Value("image") is { } image
            && Value("title-was") is { } titleWas
            && Value("image-was") is { } imageWas
            ? new ListRow(
                new ProductEdit(id, version, new ProductContent(titleWas, imageWas)),
                new ProductContent(TextRule.Clean(title) ?? "", TextRule.Clean(image) ?? "")
            )
            : null;
    }

    /// <summary>Returns the row with the errors of its fields. An unchanged row has none.</summary>
    internal ListRow Validate() => IsChanged ? this with { Errors = CheckedContent.From(Content, Before.Content).Errors } : this;

    /// <summary>Returns the row with the current version if title and picture are still the same. A resync creates such versions.</summary>
    internal ListRow WithCurrentVersion(ProductEdit? now) =>
        now is not null && From(now).Matches(Before) ? this with { Before = now } : this;

    /// <summary>Returns the row for the current product. Unsaved input stays, and unchanged fields get the current values.</summary>
    internal ListRow WithCurrentProduct(ProductEdit? now, string? conflictingUser) =>
        now is null ? this with { IsDeleted = IsChanged }
        : !IsChanged || Matches(now) ? From(now)
        : this with
        {
            Before = now,
            Content = Edit(now).Content,
            ConflictingUser = now.Version == Before.Version ? null : conflictingUser ?? T("Another user"),
        };

    private bool Matches(ProductEdit product) => FindDifferences(product).Length == 0;

    private ContentField[] FindDifferences(ProductEdit product) =>
        Array.FindAll(EditedFields, field => !FieldErrors.IsSame(field.Format(Content), field.Format(product.Content)));
}
