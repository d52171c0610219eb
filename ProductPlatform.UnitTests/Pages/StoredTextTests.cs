using System.Globalization;
using Admin.Api.Dashboard.Audit;
using Admin.Data.Audit;

namespace ProductPlatform.UnitTests.Pages;

public sealed class StoredTextTests
{
    [Theory]
    [InlineData("no longer active, +group Editor, -products.view", "nicht mehr aktiv, +Gruppe Bearbeiter, -Darf Produkte anzeigen")]
    [InlineData("was erika, Erika Muster, e@example.com, now superuser", "vorher erika, Erika Muster, e@example.com, jetzt Superuser")]
    [InlineData("no link for a forgotten password: not active", "kein Link für ein vergessenes Passwort: inaktiv")]
    [InlineData("language: de, time zone: as the browser has it", "Sprache: de, Zeitzone: wie im Browser")]
    [InlineData("3 added, 1 changed, 2 with errors left out", "3 hinzugefügt, 1 geändert, 2 fehlerhafte ausgelassen")]
    [InlineData("csv?q=not+active", "csv?q=not+active")]
    [InlineData("", "")]
    public void Details_are_translated_except_for_names(string stored, string expected) =>
        Assert.Equal(expected, InGerman(() => StoredText.Translate(stored)));

    [Theory]
    [InlineData("user erika", "Benutzer erika")]
    [InlineData("group Print, all: staff", "Gruppe Print, all: staff")]
    [InlineData("admin.dead: all", "admin.dead: alle")]
    [InlineData("GET /admin/users", "GET /admin/users")]
    public void The_name_of_a_subject_is_not_translated(string stored, string expected) =>
        Assert.Equal(expected, InGerman(() => StoredText.TranslateSubject(stored)));

    [Theory]
    [InlineData("""{"code":"not-active","arguments":[]}""", "an earlier wording", "inaktiv")]
    [InlineData("""{"code":"was","arguments":["all, not active"]}""", "was all, not active", "vorher all, not active")]
    [InlineData("""{"code":"granted","arguments":[{"code":"role","arguments":["Editor"]}]}""", "+Editor", "+Bearbeiter")]
    [InlineData("""{"code":"permission","arguments":["products.view"]}""", "", "Darf Produkte anzeigen")]
    [InlineData("""{"code":"was","arguments":[{"code":"later","arguments":[]}]}""", "a later phrase", "a later phrase")]
    [InlineData("""{"code":"was","arguments":[]}""", "was erika", "vorher erika")]
    [InlineData("{", "not active", "inaktiv")]
    [InlineData(null, "not active", "inaktiv")]
    public void An_entry_is_translated_by_its_known_codes_or_else_by_its_English_text(string? coded, string english, string expected)
    {
        var entry = new AuditEntry
        {
            Actor = "erika",
            Address = "",
            Subject = english,
            CodedSubject = coded,
            Details = english,
            CodedDetails = coded,
        };

        Assert.Equal(expected, InGerman(() => EntryText.TranslateSubject(entry)));
        Assert.Equal(expected, InGerman(() => EntryText.TranslateDetails(entry)));
    }

    [Fact]
    public void A_name_with_a_lone_surrogate_can_be_stored() =>
        Assert.Equal("user a\uFFFD{0}", AuditText.Parse(AuditText.FromUser("a\uD800{0}").ToJson())?.ToString());

    private static string InGerman(Func<string> translate)
    {
        var before = CultureInfo.CurrentUICulture;
        CultureInfo.CurrentUICulture = CultureInfo.GetCultureInfo("de");
        try
        {
            return translate();
        }
        finally
        {
            CultureInfo.CurrentUICulture = before;
        }
    }
}
