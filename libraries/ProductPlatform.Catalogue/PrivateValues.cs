namespace ProductPlatform.Catalogue;

/// <summary>What only staff see of a product. It is no part of <see cref="ProductContent"/>, so no event or API can contain it.</summary>
public sealed record PrivateValues(string? Note, Deal Deal)
{
    public static readonly PrivateValues None = new(Note: null, Deal.None);

    public static readonly TextRule NoteRule = new(maxLength: 2000);
}

/// <summary>The reservation or the sale of a product. Times are in UTC. A value is null if it isn't known.</summary>
/// <param name="ReservedAt">A sold product keeps it, in case it was marked as sold by mistake.</param>
/// <param name="Price">The agreed price of a reservation, or the price of a sale.</param>
public sealed record Deal(DateTime? ReservedAt, DateTime? SoldAt, decimal? Price)
{
    public static readonly Deal None = new(ReservedAt: null, SoldAt: null, Price: null);

    /// <summary>Returns the deal after a change of the availability. A sale records the price, so that later prices change no sum.</summary>
    public Deal Follow(ProductContent before, ProductContent after, DateTime now)
    {
        var current = Limit(before.Display.GetAvailability());
        var agreed = current.Price == before.Details.Price ? null : current.Price;
        return after.Display.GetAvailability() switch
        {
            Availability.Reserved => new Deal(current.ReservedAt ?? now, SoldAt: null, before.Display.SoldOut ? agreed : null),
            Availability.SoldOut => new Deal(current.ReservedAt, now, current.Price ?? after.Details.Price),
            _ => None,
        };
    }

    /// <summary>Returns the values that a product in this state can have.</summary>
    public Deal Limit(Availability state) =>
        state switch
        {
            Availability.Available => None,
            Availability.Reserved => this with { SoldAt = null },
            _ => this,
        };

    /// <summary>Returns when the product got this state.</summary>
    public DateTime? GetStart(Availability state) => state == Availability.SoldOut ? SoldAt : Limit(state).ReservedAt;

    public Deal WithStart(Availability state, DateTime? start) =>
        (state == Availability.SoldOut ? this with { SoldAt = start } : this with { ReservedAt = start }).Limit(state);
}
