using System.Collections.Concurrent;

namespace Admin.Api.Dashboard.Help;

/// <summary>Finds tasks of the guide by their titles and labels, in the user's language or in English, and by their English text.</summary>
internal static class GuideSearch
{
    private const int MaxResults = 5;

    /// <summary>Shorter texts are in almost every task.</summary>
    private const int MinLength = 2;

    /// <summary>The dashboard searches while the user types, so the guide is read once for each language.</summary>
    private static readonly ConcurrentDictionary<Language, List<Entry>> Entries = new();

    /// <summary>Returns the best tasks first. Their URLs are relative to Help.</summary>
    internal static List<GuideTask> Find(string search)
    {
        var phrase = Normalize(search);
        if (phrase.Trim().Length < MinLength)
            return [];

        var words = phrase.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(word => $" {word}").ToList();
        var found =
            from entry in Entries.GetOrAdd(Language.Current, _ => Read())
            let rank = Array.FindIndex(entry.Texts, text => words.TrueForAll(word => text.Contains(word, StringComparison.Ordinal)))
            where rank >= 0
            orderby rank, entry.Texts[rank].AsSpan().Count(phrase) descending
            select entry.Task;
        return [.. found.Take(MaxResults)];
    }

    private static List<Entry> Read() =>
        [
            .. from topic in Guide.Topics
            from section in new Guide(root: "").ReadSections(topic)
            let titles = Normalize($"{section.Task.Title} {section.EnglishTitle}")
            let labels = titles + Normalize(section.Labels)
            select new Entry(section.Task, [titles, labels, labels + Normalize(section.Text)]),
        ];

    /// <summary>Returns the words without case and accents, each after one space.</summary>
    private static string Normalize(string text)
    {
        var letters = string.Concat(SearchKey.From(text).Select(letter => char.IsLetterOrDigit(letter) ? letter : ' '));
        return string.Concat(letters.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(word => $" {word}"));
    }

    /// <param name="Texts">The titles; these with the labels; and everything.</param>
    private sealed record Entry(GuideTask Task, string[] Texts);
}
