namespace ProductPlatform.SystemTests.Sequences;

/// <summary>What an owner means to do with the prices.</summary>
internal enum Intent
{
    Keep,

    /// <summary>Visitors pay the generated number.</summary>
    SetPrice,
    ChangeWithoutSale,
    ShowFormerPrice,
    GoBack,
}

/// <summary>A way to change a product in the dashboard.</summary>
/// <param name="OpenAsync">Gets a generated number, and returns the filled form; null if the page offers none.</param>
internal sealed record PriceWriter(string Name, Intent Intent, Func<PricedPiece, int, Task<PageForm?>> OpenAsync)
{
    internal static readonly PriceWriter[] All =
    [
        new("type a price", Intent.SetPrice, (piece, number) => piece.OpenFormAsync(("price", $"{number}"))),
        new("type a former price", Intent.ShowFormerPrice, (piece, number) => piece.OpenFormAsync(("formerPrice", $"{number}"))),
        new("type a description", Intent.Keep, (piece, number) => piece.OpenFormAsync(("description", $"Oak {number}"))),
        new("choose a state", Intent.Keep, (piece, _) => piece.OpenFormAsync(("availability", "reserved"))),
        new("quick edit of a price", Intent.SetPrice, (piece, number) => piece.OpenQuickEditAsync("price", $"{number}")),
        new("quick edit of a category", Intent.Keep, (piece, number) => piece.OpenQuickEditAsync("category", $"Room {number}")),
        new("sell in the list", Intent.Keep, (piece, number) => piece.OpenListAsync($"sold-out?soldOut={number < 100}")),
        new("sale", Intent.ShowFormerPrice, (piece, _) => piece.OpenChangeAsync("-20%", "sale")),
        new("lower", Intent.ChangeWithoutSale, (piece, _) => piece.OpenChangeAsync("-30%")),
        new("raise all prices", Intent.ChangeWithoutSale, (piece, _) => piece.OpenChangeAsync("+10%", "reduced")),
        new("end the sale", Intent.ChangeWithoutSale, (piece, _) => piece.OpenEndSaleAsync()),
        new("import a price", Intent.SetPrice, (piece, number) => piece.OpenImportAsync("Price", $"{number}")),
        new("import both prices", Intent.ShowFormerPrice, (piece, number) => piece.OpenImportAsync("Price,Old price", $"{number},110")),
        new("import a discount", Intent.ShowFormerPrice, (piece, number) => piece.OpenImportAsync("Price,Discount", $"{number},25%")),
        new("import a bad cell", Intent.Keep, (piece, _) => piece.OpenImportAsync("Price,Old price", "#N/A,")),
        new("undo", Intent.GoBack, (piece, _) => Task.FromResult(piece.FindUndo(age: 0))),
        new("undo an earlier change", Intent.GoBack, (piece, number) => Task.FromResult(piece.FindUndo(1 + number % 3))),
        new("revert", Intent.GoBack, (piece, number) => piece.OpenRevertAsync(piece.Past[number % piece.Past.Count].Version)),
    ];

    public override string ToString() => Name;
}
