namespace Admin.Api.Fields;

/// <summary>Terms that are recognized regardless of case, accents, spaces and punctuation.</summary>
/// <param name="lines">Terms that are separated by commas, the preferred ones first.</param>
internal sealed class Vocabulary(params string[] lines)
{
    private const int MaxLength = 100;

    private readonly List<string> _terms = [.. lines.SelectMany(line => line.Split(',')).Select(Simplify)];

    internal bool Contains(string text) => FindRank(text) is not null;

    /// <summary>Returns the position of a term; null if it is unknown.</summary>
    internal int? FindRank(string text) => text.Length <= MaxLength && _terms.IndexOf(Simplify(text)) is >= 0 and var rank ? rank : null;

    // Normalize throws for invalid characters, so they are removed first. The second pass removes the accents that it has split off.
    private static string Simplify(string text) => KeepLetters(KeepLetters(text).Normalize(NormalizationForm.FormKD)).ToLowerInvariant();

    private static string KeepLetters(string text) => string.Concat(text.Where(char.IsLetterOrDigit));
}
