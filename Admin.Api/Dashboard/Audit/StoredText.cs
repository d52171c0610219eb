using System.Text.RegularExpressions;
using Admin.Api.Dashboard.Settings;

namespace Admin.Api.Dashboard.Audit;

/// <summary>Translates and searches the English texts of the audit log: those of entries without codes, and actors that aren't users.</summary>
internal static partial class StoredText
{
    /// <summary>The timeout includes the time that the thread waits for a busy processor.</summary>
    private const int TimeoutMilliseconds = 5000;

    /// <summary>Shorter words are in too many translations.</summary>
    private const int MinSearchLength = 3;
    private const int MaxSynonyms = 20;

    // Stored rows contain these texts, so don't reword them. New phrases belong in AuditPhrase. The first match applies.
    private static readonly IReadOnlyList<Phrase> Phrases =
    [
        .. new[]
        {
            Translatable("user {0}"),
            Translatable("group {0}"),
            Translatable("token {0}"),
            Translatable("products"),
            Translatable("changes"),
            Translatable("sample users"),
            Translatable("sign-in page"),
            Translatable("command line"),
            Translatable("too many failures"),
            Translatable("no such account"),
            Translatable("wrong password"),
            Translatable("not active"),
            Translatable("not staff"),
            Translatable("signs in with a provider"),
            Translatable("no email address"),
            Translatable("too many links"),
            Translatable("no link for a forgotten password"),
            Translatable("link for a forgotten password created"),
            Translatable("link for a new password created"),
            Translatable("sign-in link created"),
            Translatable("unknown user"),
            Translatable("sign-in unlocked"),
            Translatable("by the user"),
            Translatable("by the setting admin-password"),
            Translatable("by {0}"),
            Translatable("with a link"),
            Translatable("with {0}"),
            Translatable("as the browser has it"),
            Translatable("as {0}"),
            Translatable("was {0}"),
            Translatable("now active"),
            Translatable("now staff"),
            Translatable("now superuser"),
            Translatable("no longer active"),
            Translatable("no longer staff"),
            Translatable("no longer superuser"),
            Translatable("superuser"),
            Translatable("language"),
            Translatable("time zone"),
            Translatable("groups {0}"),
            Translatable("connected with {0} of {1}"),
            Translatable("disconnected from {0} of {1}"),
            Translatable("started"),
            Translatable("without an outcome yet"),
            Translatable("did not finish; what it had done by then stays done"),
            Translatable("{0} ended"),
            Translatable("{0} users"),
            Translatable("1 message"),
            Translatable("{0} messages"),
            Translatable("{0} selected"),
            Translatable("all"),
            Translatable("all with '{0}'"),
            Translatable("{0} with errors left out"),
            Translatable("{0} added from photos"),
            Translatable("{0} of {1} counts corrected"),
            Translatable("{0} products announced"),
            Translatable("{0} announced as deleted"),
            Translatable("{0} products deleted"),
            Translatable("{0} products and {1} users added"),
            Translatable("{0} added"),
            Translatable("{0} changed"),
            Translatable("1 deleted"),
            Translatable("{0} deleted"),
        }.Select(english => new Phrase(english)),
    ];

    private static readonly IReadOnlyList<Phrase> SearchedPhrases =
    [
        .. Phrases,
        .. AuditPhrase.All.Select(phrase => new Phrase(phrase.English)),
    ];

    /// <summary>Translates the object of an action. Its name can contain separators.</summary>
    internal static string TranslateSubject(string text) => Find(text) ?? Translate(text);

    internal static string Translate(string text) => string.Concat(Separators().Split(text).Select(part => Find(part) ?? part));

    /// <summary>Returns the stored English texts whose translations contain a word that the user searches for.</summary>
    internal static IEnumerable<string> FindStored(string word) =>
        word.Length < MinSearchLength
            ? []
            : SearchedPhrases
                .Select(phrase => phrase.FindStored(word))
                .OfType<string>()
                .Distinct()
                .Concat(FindNames(word))
                .Take(MaxSynonyms);

    private static IEnumerable<string> FindNames(string word) =>
        Permissions
            .All.Where(permission => IsTranslation(T(permission.Label), permission.Label, word))
            .Select(permission => permission.Name)
            .Concat(
                ShopSetting.All.Where(setting => IsTranslation(setting.Label, setting.Rule.Name, word)).Select(setting => setting.Rule.Name)
            )
            .Concat(Admin.Data.Users.Group.StandardNames.Where(role => IsTranslation(Roles.GetLabel(role), role, word)));

    private static bool IsTranslation(string text, string english, string word) =>
        text != english && text.Contains(word, StringComparison.OrdinalIgnoreCase);

    private static string? Find(string part) =>
        Permissions.All.FirstOrDefault(permission => permission.Name == part) is { } permission
            ? T(permission.Label)
            : Phrases.Select(phrase => phrase.Translate(part)).FirstOrDefault(found => found is not null);

    /// <summary>Matches the separators of a list, and the signs of added and removed items.</summary>
    [GeneratedRegex("(, |: |(?<=^|, )[+-])", RegexOptions.None, TimeoutMilliseconds)]
    private static partial Regex Separators();

    [GeneratedRegex(@"\{\d\}", RegexOptions.None, TimeoutMilliseconds)]
    private static partial Regex Placeholders();

    private sealed class Phrase(string english)
    {
        private readonly bool _isRole = english is "group {0}" or "as {0}";
        private readonly Regex _pattern = new(
            $"^{Regex.Escape(english).Replace(@"\{0}", "(.*)", StringComparison.Ordinal).Replace(@"\{1}", "(.*)", StringComparison.Ordinal)}$",
            RegexOptions.Singleline,
            TimeSpan.FromMilliseconds(TimeoutMilliseconds)
        );

        /// <summary>Returns the longest part of the English text between its placeholders if the translation contains the word.</summary>
        internal string? FindStored(string word) =>
            T(english) is var text
            && text != english
            && Placeholders().Split(text).Any(part => part.Contains(word, StringComparison.OrdinalIgnoreCase))
                ? Placeholders().Split(english).MaxBy(part => part.Length)
                : null;

        internal string? Translate(string text) =>
            _pattern.Match(text) is { Success: true } match
                ? T(english, [.. match.Groups.Values.Skip(1).Select(group => _isRole ? Roles.GetLabel(group.Value) : group.Value)])
                : null;
    }
}
