namespace ProductPlatform.SystemTests.Sequences;

/// <summary>One reservation or sale. The versions of a product during it share this object, so a correction applies to all of them.</summary>
internal sealed class ModelDeal
{
    internal const string Today = "today";

    internal string Day { get; set; } = Today;
    internal string Price { get; set; } = "";

    /// <summary>The day of the reservation that has led to this sale.</summary>
    internal string? ReservedOn { get; init; }
}

/// <summary>What an owner expects of her notes, reservations and sales. It uses no code of the platform.</summary>
internal sealed class DealModel
{
    private readonly Dictionary<int, List<ModelDeal>> _byVersion = [];

    /// <summary>A note has no version, so no undo, revert, deletion or import changes it.</summary>
    internal Dictionary<int, string> Notes { get; } = [];

    /// <summary>The products whose private values she has changed. Undoing their import must not delete that work.</summary>
    internal HashSet<int> Noted { get; } = [];

    internal ModelDeal GetCurrent(int id) => _byVersion[id][^1];

    /// <param name="returnsTo">The version whose values an undo or a revert brings back.</param>
    internal void AddVersion(int id, Piece? before, Piece after, int? returnsTo)
    {
        _byVersion.TryAdd(id, []);
        _byVersion[id]
            .Add(
                before is null ? new ModelDeal()
                : before["availability"] == after["availability"] ? GetCurrent(id)
                : returnsTo is { } version ? _byVersion[id][version - 1]
                : Begin(GetCurrent(id), before, after)
            );
    }

    /// <summary>Returns the cells of a product in an export: its note, and the day and the price of its reservation and of its sale.</summary>
    internal string Describe(int id, Piece piece)
    {
        var deal = $"{GetCurrent(id).Day},{GetCurrent(id).Price}";
        return $"#{id}: {Notes.GetValueOrDefault(id)},{(piece["availability"] == "reserved" ? deal : ",")},{(piece["availability"] == "sold-out" ? deal : ",")}";
    }

    private static ModelDeal Begin(ModelDeal last, Piece before, Piece after) =>
        (before["availability"], after["availability"]) switch
        {
            ("reserved", "sold-out") => new() { Price = last.Price == "" ? after["price"] : last.Price, ReservedOn = last.Day },
            (_, "sold-out") => new() { Price = after["price"] },
            // She has tapped Sold by mistake, or the buyer wants more time.
            ("sold-out", "reserved") => new()
            {
                Day = last.ReservedOn ?? ModelDeal.Today,
                Price = last.Price == before["price"] ? "" : last.Price,
            },
            _ => new(),
        };
}
