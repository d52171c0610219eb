namespace Admin.Importing.Columns;

/// <summary>The destination of a column. If it has two states, the user can also say which word means yes and which one no.</summary>
/// <param name="Yes">The word of the file for yes; empty for an empty cell.</param>
/// <param name="No">The word of the file for no; empty for an empty cell.</param>
public sealed record ColumnUse(Destination Destination, string? Yes = null, string? No = null)
{
    public static readonly ColumnUse Unused = new(Destination.Unused);

    public bool HasWords => Yes is not null || No is not null;

    public string Label =>
        this switch
        {
            { No.Length: > 0 } when Destination == Destination.Visible => T("“{0}” means hidden", No),
            { Yes.Length: > 0 } when Destination == Destination.Visible => T("“{0}” means visible", Yes),
            { Yes.Length: > 0 } when Destination == Destination.Sold => T("“{0}” means sold", Yes),
            { No.Length: > 0 } when Destination == Destination.Sold => T("“{0}” means available", No),
            { Yes.Length: > 0 } when Destination == Destination.Reserved => T("“{0}” means reserved", Yes),
            { No.Length: > 0 } when Destination == Destination.ShowsPrice => T("“{0}” hides the price", No),
            { Yes.Length: > 0 } when Destination == Destination.BackOrders => T("“{0}” allows orders without stock", Yes),
            _ => Destination.Label,
        };

    /// <summary>Reads a text such as <c>price</c> or <c>visible:yes=Show:no=Hide</c>; null if it is none.</summary>
    public static ColumnUse? Parse(string text)
    {
        var parts = text.Split(':');
        var use = Destination.Find(parts[0]) is { } destination ? new ColumnUse(destination) : null;
        foreach (var part in parts.Skip(1))
        {
            use = part.Split('=', 2) switch
            {
                ["yes", var word] when use is not null => use with { Yes = Uri.UnescapeDataString(word) },
                ["no", var word] when use is not null => use with { No = Uri.UnescapeDataString(word) },
                _ => null,
            };
        }

        return use;
    }

    /// <summary>Returns whether a cell has the word for yes or that for no; null if it has neither.</summary>
    public bool? Read(string text) =>
        text.Equals(Yes, StringComparison.OrdinalIgnoreCase) ? true
        : text.Equals(No, StringComparison.OrdinalIgnoreCase) ? false
        : null;

    public override string ToString() => Destination.Name + Write("yes", Yes) + Write("no", No);

    private static string Write(string name, string? word) =>
        word is null ? "" : $":{name}={word.Replace("%", "%25", StringComparison.Ordinal).Replace(":", "%3A", StringComparison.Ordinal)}";
}
