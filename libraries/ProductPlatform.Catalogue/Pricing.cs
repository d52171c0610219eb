namespace ProductPlatform.Catalogue;

/// <summary>The prices of a product as one value. The dashboard changes them only with these operations.</summary>
public readonly record struct Pricing
{
    public Pricing(decimal? price, decimal? former = null, decimal? beforeSale = null)
    {
        Price = price;
        Former = former;
        BeforeSale = price < beforeSale && beforeSale <= former ? beforeSale : null;
    }

    /// <summary>What visitors pay.</summary>
    public decimal? Price { get; }

    /// <summary>The struck price. A program can also store one that isn't higher, which the shop doesn't show.</summary>
    public decimal? Former { get; }

    /// <summary>The price before <see cref="Reduce"/>. It is lower than the former price if the product was already reduced then.</summary>
    public decimal? BeforeSale { get; }

    public bool IsReduced => Former > Price;

    /// <summary>Whether a change has dropped the price from before the sale, so that <see cref="EndSale"/> gives the former price instead.</summary>
    public bool HasLostSaleOf(Pricing earlier) => IsReduced && BeforeSale is null && earlier.BeforeSale < earlier.Former;

    /// <summary>Sets only the price. A sale continues while the price is below the former one, and no sale starts.</summary>
    public Pricing SetPrice(decimal? price) => price == Price ? this : SetBoth(price, IsReduced ? Former : null);

    /// <summary>Sets both prices. A former price that isn't higher is dropped, because a later price could make it visible.</summary>
    public Pricing SetBoth(decimal? price, decimal? former) => Store(price, former > price ? former : null);

    /// <summary>Sets both prices exactly, as the APIs and the import of an export promise.</summary>
    public Pricing Store(decimal? price, decimal? former) => new(price, former, former == Former ? BeforeSale : null);

    /// <summary>Starts a sale, or lowers its price again. A price that isn't lower changes nothing.</summary>
    public Pricing Reduce(decimal price) => price < Price ? new(price, IsReduced ? Former : Price, BeforeSale ?? Price) : this;

    /// <summary>Applies a general change to all prices, so that it outlasts a sale.</summary>
    public Pricing ChangeAll(Func<decimal, decimal> change)
    {
        var changed = new Pricing(Change(Price), Change(Former), Change(BeforeSale));
        if (!IsReduced)
            return SetPrice(changed.Price);

        return changed.IsReduced ? changed : new Pricing(changed.Price);

        decimal? Change(decimal? amount) => amount is { } known ? change(known) : null;
    }

    /// <summary>Returns the prices from before the sale. If they aren't known, the former price becomes the price.</summary>
    public Pricing EndSale() => SetBoth(IsReduced ? BeforeSale ?? Former : Price, Former);
}
