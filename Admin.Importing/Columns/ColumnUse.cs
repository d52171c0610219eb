namespace Admin.Importing.Columns;

/// <summary>What a word of a column says. The names are parts of the arguments <c>meaning-N</c>.</summary>
public enum WordMeaning
{
    Yes,
    No,
    Available,
    Reserved,
    Sold,
    Hidden,

    /// <summary>The user has seen the word in a column that she doesn't use.</summary>
    Ignored,
}

/// <summary>The destination of a column. If it has states, the user can also say what each of its words means.</summary>
public sealed class ColumnUse(Destination destination, params (WordMeaning Meaning, string Word)[] words)
{
    /// <summary>Stands for each filled cell that has none of the other words. An empty word stands for an empty cell.</summary>
    public const string AnyWord = "*";

    public static readonly ColumnUse Unused = new(Destination.Unused);

    public Destination Destination => destination;

    public bool HasWords => words.Length > 0;

    public string Label => string.Join(", ", words.Select(Describe).OfType<string>().DefaultIfEmpty(destination.Label));

    /// <summary>Returns a column with two states. A missing word hasn't occurred yet.</summary>
    public static ColumnUse Switch(Destination destination, string? yes, string? no) =>
        new(destination, [.. new[] { (WordMeaning.Yes, yes!), (WordMeaning.No, no!) }.Where(word => word.Item2 is not null)]);

    /// <summary>Reads a text such as <c>price</c> or <c>visible:yes=Show:no=Hide</c>; null if it is none.</summary>
    public static ColumnUse? Parse(string text)
    {
        var parts = text.Split(':');
        List<(WordMeaning, string)> parsed = [];
        foreach (var part in parts.Skip(1))
        {
            var named = part.Split('=', 2);
            if (named is not [[>= 'a', ..] name, var word] || !Enum.TryParse<WordMeaning>(name, true, out var meaning))
                return null;

            parsed.Add((meaning, Uri.UnescapeDataString(word)));
        }

        return Destination.Find(parts[0]) is { } known ? new ColumnUse(known, [.. parsed]) : null;
    }

    public ColumnUse With(WordMeaning meaning, string word) => new(destination, [.. words, (meaning, word)]);

    /// <summary>Returns null if the user hasn't explained a word.</summary>
    public WordMeaning? Read(string text) => Find(text) ?? (text.Length > 0 ? Find(AnyWord) : null);

    /// <summary>Returns a word as the import itself would write it; null if the user hasn't explained it.</summary>
    public string? Translate(string text) =>
        Read(text) switch
        {
            // Not being sold ends a reservation only in a column that can also begin one.
            WordMeaning.No when destination == Destination.Sold && words.Any(word => word.Meaning == WordMeaning.Reserved) => "available",
            WordMeaning.Hidden => "hidden",
            WordMeaning.Available => "available",
            WordMeaning.Reserved => "reserved",
            WordMeaning.Sold => "sold",
            WordMeaning.Yes => "yes",
            WordMeaning.No => "no",
            _ => null,
        };

    public override string ToString() =>
        destination.Name + string.Concat(words.Select(word => $":{word.Meaning.ToString().ToLowerInvariant()}={Escape(word.Word)}"));

    /// <summary>Says what one word means; null if that goes without saying.</summary>
    public string? Describe((WordMeaning Meaning, string Word) word)
    {
        var (isVisible, isSold) = (destination == Destination.Visible, destination == Destination.Sold);
        var isAlone = words.Count(other => other.Word.Length > 0) == 1;
        var name = word.Word == AnyWord ? T("Any value") : T("“{0}”", word.Word);
        return word.Meaning switch
        {
            _ when word.Word.Length == 0 => null,
            WordMeaning.Hidden => T("{0} means hidden", name),
            WordMeaning.No when isVisible => T("{0} means hidden", name),
            WordMeaning.Yes when isVisible && isAlone => T("{0} means visible", name),
            WordMeaning.Sold => T("{0} means sold", name),
            WordMeaning.Yes when isSold => T("{0} means sold", name),
            WordMeaning.Available => T("{0} means available", name),
            WordMeaning.No when isSold && isAlone => T("{0} means available", name),
            WordMeaning.Reserved => T("{0} means reserved", name),
            WordMeaning.Yes when destination == Destination.Reserved => T("{0} means reserved", name),
            WordMeaning.No when destination == Destination.ShowsPrice => T("{0} hides the price", name),
            WordMeaning.Yes when destination == Destination.BackOrders => T("{0} allows orders without stock", name),
            _ => null,
        };
    }

    private static string Escape(string word) =>
        word.Replace("%", "%25", StringComparison.Ordinal).Replace(":", "%3A", StringComparison.Ordinal);

    private WordMeaning? Find(string text) =>
        Array.FindIndex(words, word => word.Word.Equals(text, StringComparison.OrdinalIgnoreCase)) is >= 0 and var index
            ? words[index].Meaning
            : null;
}
