using Admin.Languages;

namespace Admin.Api.Dashboard.Tables;

/// <summary>
/// Reads the query string of a list's URL. An invalid filter throws <see cref="InvalidFilterException"/>. If it were ignored, an export or a
/// bulk action would include rows that the user has excluded.
/// </summary>
internal static class ListQuery
{
    /// <summary>A search can be a pasted enquiry with the addresses of many products.</summary>
    internal const int MaxLength = 1500;

    /// <summary>Returns a value without validation, for arguments that don't select rows.</summary>
    internal static string Raw(this IQueryCollection query, string name) => query[name].LastOrDefault()?.Trim() ?? "";

    internal static string Text(this IQueryCollection query, string name) =>
        query.Raw(name) is { Length: <= MaxLength } text ? text : throw new InvalidFilterException(name);

    /// <summary>Returns null if the argument is missing or empty.</summary>
    /// <param name="parse">Returns null for an invalid text.</param>
    internal static TValue? Value<TValue>(this IQueryCollection query, string name, Func<string, TValue?> parse)
        where TValue : struct => query.Text(name) is { Length: > 0 } text ? parse(text) ?? throw new InvalidFilterException(name) : null;

    internal static int? Number(this IQueryCollection query, string name) => query.Value(name, Numbers.ParsePositive);

    internal static string Choice(this IQueryCollection query, string name, IEnumerable<string> choices)
    {
        var text = query.Text(name);
        return text.Length == 0 || choices.Contains(text) ? text : throw new InvalidFilterException(name);
    }
}
