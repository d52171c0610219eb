using Admin.Importing.Spreadsheets;

namespace Admin.Importing.Fields;

public static class TextDifference
{
    /// <summary>The characters that stay in front of the first difference.</summary>
    private const int Context = 60;

    /// <summary>Shortens two long texts so that both begin shortly before their first difference.</summary>
    public static (string? Before, string After) Shorten(string? before, string after)
    {
        if (before is null)
            return (null, Excerpt.From(after));

        var start = before.AsSpan().CommonPrefixLength(after) - Context;
        if (start <= 0 || (Excerpt.From(before) == before && Excerpt.From(after) == after))
            return (Excerpt.From(before), Excerpt.From(after));

        start += char.IsLowSurrogate(before[start]) ? 1 : 0;
        return ("…" + Excerpt.From(before[start..]), "…" + Excerpt.From(after[start..]));
    }
}
