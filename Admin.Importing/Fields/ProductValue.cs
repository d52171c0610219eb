using ProductPlatform.Catalogue;

namespace Admin.Importing.Fields;

/// <summary>What previews, the history and conflicts treat as one: the prices, the availability, one attribute, or any other single field.</summary>
public class ProductValue(ProductPart part, params ContentField[] members)
{
    public static readonly ProductValue Prices = new PricesValue();
    public static readonly ProductValue State = new StateValue();

    /// <summary>The values that every product has, so without attributes.</summary>
    public static readonly IReadOnlyList<ProductValue> All = [.. ProductField.Content.Select(Create).Distinct()];

    /// <summary>The fields in forms and files.</summary>
    public IReadOnlyList<ContentField> Members => members;

    /// <summary>The first or only member.</summary>
    public ContentField Field => members[0];

    public virtual string Label => Field.Label;

    /// <summary>False for the title and the first picture, which lists show in columns of their own.</summary>
    public bool IsOptional => Field is DetailField or AttributeField;

    /// <summary>Returns the values that differ. Without an earlier content, these are the filled ones.</summary>
    public static IEnumerable<ProductValue> FindChanged(ProductContent? before, ProductContent after) =>
        All.Where(value => value.Differs(before ?? ProductContent.Empty, after))
            .Concat((before ?? ProductContent.Empty).Details.Attributes.FindChangedNames(after.Details.Attributes).Select(ForAttribute));

    /// <summary>The results for equal names are equal.</summary>
    public static ProductValue ForAttribute(string name) => new AttributeValue(name);

    /// <summary>Creates a patch that sets these values and keeps all others.</summary>
    public static ProductPatch CreatePatch(IReadOnlyCollection<ProductValue> values, ProductContent source) =>
        current => values.Aggregate(current, (content, value) => value.Copy(source, content));

    /// <summary>Returns both contents without the values that stay. A fingerprint of them doesn't depend on other changes.</summary>
    public static ProductContent[] ReduceToChanges(ProductContent before, ProductContent after)
    {
        ProductValue[] changed = [.. FindChanged(before, after)];
        return [CreatePatch(changed, before)(ProductContent.Empty), CreatePatch(changed, after)(ProductContent.Empty)];
    }

    public virtual string Format(ProductContent content) => Field.Format(content);

    public ProductContent Copy(ProductContent source, ProductContent target) => part.Copy(source, target);

    public bool Differs(ProductContent one, ProductContent other) => part.Differs(one, other);

    private static ProductValue Create(ContentField field) =>
        Array.Find([Prices, State], value => value.Members.Contains(field)) ?? new ProductValue(new ProductPart(field.Copy), field);

    private sealed class AttributeValue(string name) : ProductValue(ProductMembers.Attributes.GetPart(name), new AttributeField(name))
    {
        public override bool Equals(object? obj) => obj is AttributeValue other && Field.Equals(other.Field);

        public override int GetHashCode() => Field.GetHashCode();
    }

    private sealed class PricesValue() : ProductValue(ProductPart.Prices, ProductField.Price, ProductField.FormerPrice)
    {
        public override string Format(ProductContent content)
        {
            var pricing = content.Details.GetPricing();
            var price = ProductField.Price.Format(content);
            var former = ProductField.FormerPrice.Format(content);
            if (pricing.BeforeSale is { } before && before != pricing.Former)
                return T("{0} (formerly {1}; after the sale {2})", price, former, PriceText.Format(before, PriceMarks.UserSeparator));

            return pricing.Former is null ? price : T("{0} (formerly {1})", price, former).TrimStart();
        }
    }

    private sealed class StateValue() : ProductValue(ProductPart.Availability, ProductField.SoldOut, ProductField.Reserved)
    {
        public override string Label => T("Availability");

        public override string Format(ProductContent content) =>
            content.Display.GetAvailability() switch
            {
                Availability.Available => T("Available"),
                Availability.Reserved => T("Reserved"),
                _ => T("Sold out"),
            };
    }
}
