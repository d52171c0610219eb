using ProductPlatform.Catalogue;

namespace Admin.Importing.Fields;

/// <summary>What a user has changed in a form. Applying it keeps everything else as it is by then.</summary>
/// <param name="Shown">The product as the form showed it.</param>
/// <param name="Typed">The same with the user's input.</param>
public sealed record FormEdit(ProductContent Shown, ProductContent Typed)
{
    private readonly ProductValue[] _changed = AddRelated([.. ProductValue.FindChanged(Shown, Typed)]);

    public ProductContent ApplyTo(ProductContent current)
    {
        var content = ProductValue.CreatePatch(_changed, Typed)(current);
        if (!_changed.Contains(ProductValue.Prices))
            return content;

        var pricing = current.Details.GetPricing();
        var typed = Typed.Details;
        var hasOnlyPrice = typed.FormerPrice == Shown.Details.FormerPrice;
        return content.With(hasOnlyPrice ? pricing.SetPrice(typed.Price) : pricing.SetBoth(typed.Price, typed.FormerPrice));
    }

    /// <summary>Returns the values that the edit would overwrite although the user hasn't seen them.</summary>
    public List<ProductValue> FindConflicts(ProductContent current) =>
        [.. ProductValue.FindChanged(current, ApplyTo(current)).Where(value => value.Differs(Shown, current))];

    /// <summary>A picture can move between the first place and the gallery, so both change together.</summary>
    public static ProductValue[] AddRelated(ProductValue[] changed)
    {
        var pictures = ProductValue.All.Where(value => value.Field is ImageField or GalleryField).ToArray();
        return changed.Intersect(pictures).Any() ? [.. changed.Union(pictures)] : changed;
    }
}
