using System.Text.RegularExpressions;
using Admin.Data.Audit;
using Admin.Data.Users;
using ProductPlatform.Catalogue;
using ProductPlatform.TestEnvironment;
using ProductPlatform.Text.Languages;

namespace ProductPlatform.UnitTests.Pages;

/// <summary>Tests that all texts of the pages are translated into all languages.</summary>
public sealed partial class TranslationTests
{
    private static readonly Dictionary<string, PageSources> Services = new()
    {
        ["Admin.Api"] = new("Admin.Api", "Admin.Languages", "admin"),
        ["Main.Api"] = new("Main.Api", "Main.Api/Languages", "shop"),
    };

    public static TheoryData<string> ServiceNames => [.. Services.Keys];

    public static TheoryData<string, string> Languages
    {
        get
        {
            var data = new TheoryData<string, string>();
            foreach (var service in Services.Keys)
            {
                var required = Language.All.Where(language => language != Language.English).Select(language => language.Code);
                foreach (var code in required.Union(Services[service].Languages))
                    data.Add(service, code);
            }

            return data;
        }
    }

    [Theory]
    [MemberData(nameof(Languages))]
    public void A_language_has_all_texts_and_no_unused_ones(string service, string language)
    {
        var (pages, scripts) = Services[service].ReadTranslations(language);
        var texts = Services[service].Texts;
        var auditPhrases = AuditPhrase.All.Select(phrase => phrase.English).Where(english => english.Any(char.IsLetter));
        var labels = ProductMembers.Details.Select(member => member.Label);
        var headingsOfHelp = Directory
            .EnumerateFiles(Path.Combine(Repository.Root, "docs", "guide"), "*.md")
            .SelectMany(File.ReadLines)
            .Where(line => line.StartsWith('#'))
            .Select(line => line.TrimStart('#', ' '));
        IEnumerable<string> furtherTexts = service == "Admin.Api" ? [.. AccountRules(), .. auditPhrases, .. labels, .. headingsOfHelp] : [];

        AssertSame(texts.Concat(furtherTexts), RemoveForms(pages));
        AssertSame(Services[service].ScriptTexts, RemoveForms(scripts));

        // A key such as "likes|few" is a further plural form.
        static IEnumerable<string> RemoveForms(Dictionary<string, string> translated) =>
            translated.Keys.Select(key => key.Split('|')[0]).Distinct();
    }

    [Theory]
    [MemberData(nameof(Languages))]
    public void A_translation_has_the_same_placeholders_as_its_text(string service, string language)
    {
        var (pages, scripts) = Services[service].ReadTranslations(language);

        Assert.NotEmpty(pages);
        Assert.Empty(
            pages
                .Concat(scripts)
                .Where(pair => !Places(pair.Key).SetEquals(Places(pair.Value)))
                .Select(pair => $"{pair.Key} – {pair.Value}")
        );
    }

    [Theory]
    [MemberData(nameof(ServiceNames))]
    public void A_page_has_no_untranslated_text(string service)
    {
        Assert.NotEmpty(Services[service].Pages);
        Assert.Empty(
            from page in Services[service].Pages
            from text in PageSources.UntranslatedTexts(File.ReadAllText(page))
            select $"{Path.GetFileName(page)}: {text}"
        );
    }

    [Theory]
    [MemberData(nameof(ServiceNames))]
    public void Messages_in_code_are_translated(string service) =>
        Assert.Empty(
            from file in Services[service].Code
            from match in Untranslated().Matches(File.ReadAllText(file))
            select $"{Path.GetFileName(file)}: {match.Value}"
        );

    [Theory]
    [InlineData("<p>Nothing</p>", "Nothing")]
    [InlineData("<p title=\"Nothing\"></p>", "Nothing")]
    [InlineData("@if (true)\n{\n    <p>@T(\"One\") and two</p>\n}", "and two")]
    [InlineData(
        "@{ var nothing = \"Nothing\"; }\n<p class=\"nothing\">@T(\"Nothing\"): <b>@nothing</b> – <i>ProductPlatform</i></p>",
        null
    )]
    public void Untranslated_text_in_a_page_is_found(string page, string? text) =>
        Assert.Equal(text is null ? [] : [text], PageSources.UntranslatedTexts(page));

    [Theory]
    [InlineData("T(\"One {0}\", 1)", "One {0}")]
    [InlineData("Markup(\n    \"Two \\\"2\\\"\")", "Two \"2\"")]
    [InlineData("Counted(list.Count, \"{0} thing\", \"{0} things\", other)", "{0} thing", "{0} things")]
    [InlineData("T(name), Call(\"x\")")]
    public void Texts_in_code_are_found(string code, params string[] texts) => Assert.Equal(texts, PageSources.TextsOf(code));

    /// <summary>Returns the messages of the account rules. Admin.Data has them in English for the API and the command line.</summary>
    private static IEnumerable<string> AccountRules()
    {
        var user = new User
        {
            UserName = "password",
            Name = "12345678",
            Email = "qwertyuiop@example.org",
        };
        var errors = new UserErrors();
        return
        [
            .. new[] { "", "password", "12345678", "qwertyuiop" }.SelectMany(password => PasswordRules.FindErrors(user, password)),
            errors.DuplicateUserName("").Description,
            errors.InvalidUserName("").Description,
            errors.ConcurrencyFailure().Description,
            Accounts.LastSuperuser.Description,
            Accounts.EmailTaken.Description,
        ];
    }

    private static HashSet<string> Places(string text) => [.. ValuePlaces().Matches(text).Select(match => match.Value)];

    private static void AssertSame(IEnumerable<string> expected, IEnumerable<string> actual) =>
        Assert.Equal(expected.Distinct().Order(StringComparer.Ordinal), actual.Order(StringComparer.Ordinal));

    [GeneratedRegex(
        """
            (Flash\.(Done|Warn|Fail)|\.Head|new\ Crumb|AddModelError\([^,()]*,|new\ (Field|Check|Choice|SortLink)\("[^"]*",|(Help|Placeholder)\ =)\s*\(?\s*\$?"[^"]*[A-Za-z][^"]*"
            """,
        RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex Untranslated();

    [GeneratedRegex(@"\{\d+\}")]
    private static partial Regex ValuePlaces();
}
