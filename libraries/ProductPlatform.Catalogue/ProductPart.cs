namespace ProductPlatform.Catalogue;

/// <summary>A part of a product that is compared and copied whole.</summary>
public class ProductPart(Func<ProductContent, ProductContent, ProductContent> copy)
{
    public static readonly ProductPart Prices = new PricesPart();

    public static readonly ProductPart Availability = new(
        (source, target) =>
            target with
            {
                Display = target.Display with { SoldOut = source.Display.SoldOut, Reserved = source.Display.Reserved },
            }
    );

    /// <summary>Returns <paramref name="target"/> with the value that this part has in <paramref name="source"/>.</summary>
    public ProductContent Copy(ProductContent source, ProductContent target) => copy(source, target);

    public virtual bool Differs(ProductContent one, ProductContent other) => copy(one, other) != other;

    private sealed class PricesPart() : ProductPart((source, target) => target.With(source.Details.GetPricing()))
    {
        /// <summary>Ignores the price before the sale, which forms and the history entries of earlier releases lack.</summary>
        public override bool Differs(ProductContent one, ProductContent other) =>
            one.Details.Price != other.Details.Price || one.Details.FormerPrice != other.Details.FormerPrice;
    }
}
