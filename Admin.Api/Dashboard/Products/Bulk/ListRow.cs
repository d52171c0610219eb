using Admin.Api.Fields;
using Admin.Api.Languages;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Products.Bulk;

/// <summary>A product in Quick edit.</summary>
/// <param name="Before">The product when the page was opened. Its version shows whether it has changed since.</param>
internal sealed record ListRow(ProductEdit Before, ProductContent Content)
{
    /// <summary>The page shows no pictures' addresses, but the form of an earlier version sends them.</summary>
    private static readonly ContentField[] EditedFields =
    [
        ProductField.Title,
        ProductField.Image,
        ProductField.Price,
        ProductField.Category,
    ];

    internal int Id => Before.Id;

    /// <summary>Null if the form has no field for it.</summary>
    internal bool? IsHidden { get; init; }

    internal bool IsChanged => InvalidPrice is not null || !Matches(Before);

    internal IReadOnlyDictionary<string, string[]> Errors { get; init; } = new Dictionary<string, string[]>();

    /// <summary>The other user whose change prevents this row from being saved.</summary>
    internal string? ConflictingUser { get; init; }
    internal bool IsDeleted { get; init; }

    internal bool IsSkipped => Errors.Count > 0 || ConflictingUser is not null || IsDeleted;

    /// <summary>The fields that the form has sent.</summary>
    private ContentField[] Fields { get; init; } = EditedFields;

    /// <summary>The typed text, which the content can't hold.</summary>
    private string? InvalidPrice { get; init; }

    internal static ListRow From(ProductEdit product) => new(product, product.Content) { IsHidden = product.IsHidden };

    /// <summary>Returns what the user has typed into a field.</summary>
    internal string GetText(ContentField field) => field is PriceField && InvalidPrice is { } typed ? typed : field.Format(Content);

    /// <summary>Returns the earlier value for a hidden field. A price has one meaning there, whatever the user's language is.</summary>
    internal string GetOriginal(ContentField field) =>
        field is PriceField ? Before.Content.Details.Price?.ToString(CultureInfo.InvariantCulture) ?? "" : field.Format(Before.Content);

    /// <summary>Returns the values to save. An unchanged field keeps the stored value.</summary>
    internal ProductEdit Edit(ProductEdit stored) =>
        Before with
        {
            Content = ContentField.CreatePatch(FindDifferences(Before), Content)(stored.Content),
            IsHidden = HasVisibilityOf(Before) ? stored.IsHidden : IsHidden,
        };

    /// <summary>Reads the rows of a form and ignores incomplete ones.</summary>
    internal static List<ListRow> Read(IFormCollection form, int maxRows, string currency) =>
        [
            .. form["id"]
                .Select(Numbers.ParsePositive)
                .OfType<int>()
                .Distinct()
                .Take(maxRows)
                .Select(id => ReadRow(form, id, currency))
                .OfType<ListRow>(),
        ];

    private static ListRow? ReadRow(IFormCollection form, int id, string currency)
    {
        string? Value(string name) => form[$"{name}-{id}"].LastOrDefault();

        var fields = Array.FindAll(EditedFields, field => Value(field.Name) is not null && Value($"{field.Name}-was") is not null);
        if (
            !long.TryParse(Value("version"), NumberStyles.None, CultureInfo.InvariantCulture, out var version)
            || !fields.Contains(ProductField.Title)
        )
        {
            return null;
        }

        var hasPrice = decimal.TryParse(Value("price-was"), NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var price);
        var before = new ProductContent(Value("title-was")!, Value("image-was") ?? "")
        {
            Details = new ProductDetails
            {
                Price = hasPrice && Prices.Check(price) is null ? price : null,
                Category = TextRule.Clean(Value("category-was") ?? ""),
            },
        };
        var content = before with
        {
            Title = TextRule.Clean(Value("title")!) ?? "",
            Image = Value("image") is { } image ? TextRule.Clean(image) ?? "" : before.Image,
            Details = before.Details with { Category = TextRule.Clean(Value("category") ?? "") },
        };
        bool? wasHidden = bool.TryParse(Value("visible-was"), out var wasVisible) ? !wasVisible : null;
        var row = new ListRow(new ProductEdit(id, version, before, wasHidden), content)
        {
            Fields = fields,
            IsHidden = wasHidden is null ? null : Value("visible") is null,
        };
        return fields.Contains(ProductField.Price) ? row.WithPrice(Value("price")!, currency) : row;
    }

    private ListRow WithPrice(string text, string currency)
    {
        var field = ProductField.Price;
        if (FieldErrors.IsSame(text, field.Format(Content)))
            return this;

        List<string> errors = [];
        var content = field.Parse(PriceField.Resolve(text, currency), Content, field.Label, errors);
        return errors.Count == 0
            ? this with
            {
                Content = content,
            }
            : this with
            {
                InvalidPrice = text,
                Errors = new Dictionary<string, string[]> { [field.Name] = [.. errors] },
            };
    }

    /// <summary>Returns the row with the errors of its fields. An unchanged row has none, and the price was checked when it was read.</summary>
    internal ListRow Validate() =>
        IsChanged
            ? this with
            {
                Errors = CheckedContent
                    .From(ProductField.Price.Copy(Before.Content, Content), Before.Content)
                    .Errors.Concat(Errors)
                    .ToDictionary(),
            }
            : this;

    /// <summary>Returns the row with the current version if its fields are still the same. A resync creates such versions.</summary>
    internal ListRow WithCurrentVersion(ProductEdit? now) =>
        now is not null && (this with { Content = Before.Content, IsHidden = Before.IsHidden }).Matches(now)
            ? this with
            {
                Before = now,
            }
            : this;

    /// <summary>Returns the row for the current product. Unsaved input stays, and unchanged fields get the current values.</summary>
    internal ListRow WithCurrentProduct(ProductEdit? now, string? conflictingUser)
    {
        if (now is null)
            return this with { IsDeleted = IsChanged };
        if (!IsChanged || (InvalidPrice is null && Matches(now)))
            return From(now);

        var edit = Edit(now);
        return this with
        {
            Before = now,
            Content = edit.Content,
            IsHidden = edit.IsHidden,
            ConflictingUser = now.Version == Before.Version ? null : conflictingUser ?? T("Another user"),
        };
    }

    private bool Matches(ProductEdit product) => FindDifferences(product).Length == 0 && HasVisibilityOf(product);

    private bool HasVisibilityOf(ProductEdit product) => IsHidden is null || IsHidden == product.IsHidden;

    private ContentField[] FindDifferences(ProductEdit product) =>
        Array.FindAll(Fields, field => !FieldErrors.IsSame(field.Format(Content), field.Format(product.Content)));
}
