using Admin.Importing.Fields;
using ProductPlatform.Catalogue;

namespace Admin.Application.Products.Bulk;

/// <summary>Changes to the prices, titles, pictures, categories and attributes of many products. Spaces are significant, because users can replace or add them.</summary>
/// <param name="Image">The picture for all products; empty to keep the pictures.</param>
public sealed record BulkChange(string Find = "", string Replacement = "", string Prefix = "", string Suffix = "", string Image = "")
{
    // Longer than a title, because surrounding white space is trimmed and a code point can be two characters.
    private const int MaxBuiltLength = 5 * Product.MaxTextLength;

    /// <summary>The category for all products; empty to keep the categories.</summary>
    public string Category { get; init; } = "";

    public bool RemovesCategory { get; init; }

    public AttributeChange? Attribute { get; init; }

    public PriceChange? Price { get; init; }

    /// <summary>Whether a product whose price is lowered shows the former one.</summary>
    public bool IsSale { get; init; }

    /// <summary>Whether a change without a sale also applies to reduced products, with all their prices.</summary>
    public bool IncludesReduced { get; init; }

    public bool EndsSale { get; init; }

    /// <summary>Whether the user has confirmed that a price can become 0.</summary>
    public bool AllowsFree { get; init; }

    public bool IsEmpty =>
        Price is null
        && Attribute is null
        && !RemovesCategory
        && Category.Length == 0
        && Find.Length == 0
        && Prefix.Length == 0
        && Suffix.Length == 0
        && string.IsNullOrWhiteSpace(Image);

    public InputErrors Check()
    {
        InputErrors errors = new();
        Attribute?.Check(errors);
        if (RemovesCategory && Category.Length > 0)
            errors.Add("category", T("Enter a category or remove the categories, not both."));
        if (IsSale && Price is not { Difference: < 0 })
            errors.Add("priceBy", T("A sale lowers the prices. Choose “Lower” and enter a number, or untick the sale."));
        if (UnicodeText.Length(Category) is > ProductDetails.MaxCategoryLength and var categoryLength)
            errors.Add("category", FieldErrors.TooLong(T("Category for all"), categoryLength, ProductDetails.MaxCategoryLength));

        var fields = new (string Name, string Label, string Text)[]
        {
            ("find", T("Replace in titles"), Find),
            ("replace", T("With"), Replacement),
            ("prefix", T("Add before titles"), Prefix),
            ("suffix", T("Add after titles"), Suffix),
            ("image", T("Picture for all"), Image),
        };
        foreach (var (name, label, text) in fields)
        {
            if (UnicodeText.Length(text) is > Product.MaxTextLength and var length)
                errors.Add(name, FieldErrors.TooLong(label, length, Product.MaxTextLength));
        }

        return errors;
    }

    /// <summary>Returns the new title; null when its <paramref name="length"/> would be far too long.</summary>
    public string? Title(string title, out int length)
    {
        // One of the texts can contain accents as separate characters, as file names on macOS do.
        var (text, find) = title.Contains(Find, StringComparison.Ordinal)
            ? (title, Find)
            : (CanonicalForm.Compose(title), CanonicalForm.Compose(Find));
        var found = find.Length == 0 ? 0 : text.AsSpan().Count(find);
        length = title.Length + found * (Replacement.Length - find.Length) + Prefix.Length + Suffix.Length;
        if (length > MaxBuiltLength)
            return null;

        return Prefix + (found == 0 ? title : text.Replace(find, Replacement, StringComparison.Ordinal)) + Suffix;
    }

    public ProductDetails ApplyTo(ProductDetails details)
    {
        if (Reprice(details.GetPricing()) is var pricing && pricing != details.GetPricing())
            details = details.With(pricing);
        if (Attribute is not null)
            details = details with { Attributes = Attribute.ApplyTo(details.Attributes) };
        if (RemovesCategory)
            return details with { Category = null };

        return Category.Length == 0 ? details : details with { Category = Category };
    }

    public string Picture(string image) => string.IsNullOrWhiteSpace(Image) ? image : Image;

    /// <summary>Whether a product keeps its prices. Changing its former price would strike through one that it never had.</summary>
    public bool LeavesOut(Pricing pricing) => Price is not null && !IsSale && !IncludesReduced && pricing.IsReduced;

    /// <summary>Returns everything that the user has chosen, for a fingerprint.</summary>
    public object?[] ListChoices() =>
        [
            Find,
            Replacement,
            Prefix,
            Suffix,
            Image,
            Category,
            RemovesCategory,
            Price,
            IsSale,
            IncludesReduced,
            EndsSale,
            AllowsFree,
            Attribute,
        ];

    private Pricing Reprice(Pricing pricing)
    {
        if (EndsSale)
            return pricing.EndSale();
        if (Price is null || pricing.Price is not { } price || LeavesOut(pricing))
            return pricing;

        return IsSale ? pricing.Reduce(Price.Apply(price)) : pricing.ChangeAll(Price.Apply);
    }
}
