using ProductPlatform.Catalogue;
using ProductPlatform.Text.Links;

namespace Admin.Importing.Fields;

/// <summary>The texts of a product in a form. Hidden fields send back those that the form showed.</summary>
public sealed class FormTexts
{
    /// <summary>Empty for a new product.</summary>
    public Dictionary<ContentField, string> Shown { get; } = [];

    public Dictionary<ContentField, string> Typed { get; } = [];

    public IEnumerable<ContentField> Changed =>
        Typed.Keys.Where(key => !Shown.TryGetValue(key, out var shown) || !IsSame(key, shown, Typed[key]));

    /// <param name="saved">Null for a new product.</param>
    public void Fill(ProductContent? saved, ProductContent typed)
    {
        foreach (var field in ProductField.Content)
        {
            Typed[field] = field.Format(typed);
            if (saved is not null)
                Shown[field] = field.Format(saved);
        }
    }

    /// <summary>Checks the changed fields. With errors, the edit must not be saved.</summary>
    /// <param name="stored">Null for a new product.</param>
    /// <param name="shop">Its currency decides a price with two meanings, and its country completes a phone number.</param>
    public (FormEdit Edit, Dictionary<string, string[]> Errors) Parse(ProductContent? stored, ShopIdentity shop)
    {
        var shown = stored is null ? null : Shown.Keys.Aggregate(stored, ReadShown);
        var (typed, errors) = CheckedContent.Parse(Changed.ToDictionary(field => field, field => Complete(field, shop)), shown);
        return (new FormEdit(shown ?? ProductContent.Empty, typed), errors);
    }

    /// <summary>Browsers change line breaks, and remove them from a field with one line.</summary>
    private static bool IsSame(ContentField field, string one, string other) =>
        field is DescriptionField or GalleryField
            ? one.ReplaceLineEndings().Trim() == other.ReplaceLineEndings().Trim()
            : FieldErrors.IsSame(one, other);

    private ProductContent ReadShown(ProductContent content, ContentField field)
    {
        // A shown price has no separator of thousands, so a point is the decimal one in every language.
        var text = field is AmountField && NumberRule.Parse(Shown[field]) is { } price ? PriceText.Format(price) : Shown[field];
        return IsSame(field, text, field.Format(content)) ? content : field.Parse(text, content, field.Label, errors: []);
    }

    private string Complete(ContentField field, ShopIdentity shop) =>
        field switch
        {
            AmountField => PriceField.Resolve(Typed[field], shop.Currency),
            LinkField => TypedLinks.Complete(Typed[field], shop.Country),
            _ => Typed[field],
        };
}
