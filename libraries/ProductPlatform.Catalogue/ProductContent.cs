namespace ProductPlatform.Catalogue;

/// <summary>What staff can edit in a product. Admin's product, its history, the events and Main's copy pass it whole.</summary>
/// <param name="Image">The URL of the picture. The text is not validated.</param>
public sealed record ProductContent(string Title, string Image)
{
    /// <summary>The maximum length of the title and the image, in Unicode code points.</summary>
    public const int MaxTextLength = 200;

    /// <summary>The image of a product that was added without one.</summary>
    public const string NoPicture = "/pictures/no-picture.svg";

    public static readonly ProductContent Empty = new("", "");

    /// <summary>The content to which a program applies the fields of a new product. It needs no picture.</summary>
    public static readonly ProductContent Blank = new("", NoPicture);

    public ProductDetails Details { get; init; } = ProductDetails.None;

    public ProductDisplay Display { get; init; } = ProductDisplay.None;

    /// <summary>Returns the first picture and the gallery.</summary>
    public IEnumerable<string> GetPictures() => Display.Gallery.Prepend(Image);

    public ProductContent With(Pricing pricing) => this with { Details = Details.With(pricing) };

    public ProductContent With(Availability state) => this with { Display = Display.With(state) };

    /// <summary>Returns the start of a new product, which is available, and has no SKU, place or sale.</summary>
    public ProductContent Duplicate() =>
        this with
        {
            Details = Details.With(Details.GetPricing().EndSale()) with { Sku = null },
            Display = Display.With(Availability.Available) with { Featured = null },
        };
}

/// <summary>
/// Returns the content with the fields that a client has supplied. It runs while the product is locked, so a client never erases or
/// overwrites a field that it doesn't know.
/// </summary>
public delegate ProductContent ProductPatch(ProductContent current);
