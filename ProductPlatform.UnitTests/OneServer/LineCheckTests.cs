using CsCheck;
using ProductPlatform.Fixtures.Typing;
using ProductPlatform.Server.Settings;

namespace ProductPlatform.UnitTests.OneServer;

/// <summary>Tests the advice for mistyped lines of /etc/productplatform.env.</summary>
public sealed class LineCheckTests
{
    private static readonly string[] Keys = ["SignIn:RequireSecondFactor", "Catalogue:Megabytes", "Smtp:Password", "Internal:Secret"];

    private static readonly Gen<string> Password = Words.Alphabet.SelectMany(letters =>
        Words.From(letters + Words.Digits + "+/!$", 12, 30)
    );

    [Fact]
    public void A_name_in_another_notation_is_refused_with_the_right_one_and_without_its_value()
    {
        var lines =
            from key in Gen.OneOf(Keys)
            from name in Gen.OneOf(key, key.Replace(':', '.'), key.Replace(':', '-'), $"export {ToVariable(key)}", $"\"{key}\"")
            from separator in Gen.OneOf("=", " = ", ": ")
            from value in Password
            from end in Gen.OneOf("\n", "\r\n")
            select (key, Text: $"# Mail{end}{end}{name}{separator}{value}{end}");

        lines.ForAll(line => Assert.Equal([$"Line 3 must begin with '{ToVariable(line.key)}='."], Check(line.Text).FindProblems()));
    }

    [Fact]
    public void A_name_with_a_typo_gets_a_warning_with_the_right_one()
    {
        var typos =
            from meant in Gen.OneOf(Keys).Select(ToVariable)
            from place in Gen.Int[0, meant.Length - 1]
            from letters in Words.From(Words.English, 0, 2)
            from typed in Gen.Const(meant.Remove(place, 1).Insert(place, letters)).InAnyCase()
            where !typed.Equals(meant, StringComparison.OrdinalIgnoreCase)
            select (meant, typed);

        typos.ForAll(typo =>
            Assert.Equal(
                [$"Line 1: {typo.typed} is no setting, and is ignored. Did you mean {typo.meant}?"],
                Check($"{typo.typed}=1").FindUnknownNames()
            )
        );
    }

    [Fact]
    public void A_password_in_its_own_line_is_reported_by_the_number_of_the_line() =>
        Password
            .Select(Gen.OneOf("", "=", "=="))
            .ForAll(line =>
            {
                var check = Check($"Smtp__Password=\n{line.Item1}{line.Item2}");

                var message = Assert.Single(check.FindProblems().Concat(check.FindUnknownNames()));
                Assert.StartsWith("Line 2 ", message, StringComparison.Ordinal);
                Assert.DoesNotContain(line.Item1, message, StringComparison.Ordinal);
            });

    [Fact]
    public void Any_value_that_is_written_correctly_is_accepted() =>
        Gen.String[Gen.Char["a $#;:'\"\\\n=ü"], 0, 12]
            .ForAll(
                value =>
                {
                    var settings = InitialSettings.Apply(
                        new SettingsFile(""),
                        new SiteRequest("keramik.example", "kai@keramik.example").Apply(null)
                    );
                    settings.Set("Smtp__Password", value);
                    settings.Set("Smtp__User", "kai");

                    Assert.Empty(Check(settings.Text).FindProblems());
                },
                count: 300
            );

    [Theory]
    [InlineData("Smtp__Password=\"geheim\nSmtp__User=kai", "Line 1 has a quotation mark that isn't closed.")]
    [InlineData("Smtp__Port='587\nSmtp__Password=it's", "Line 1 has another setting in its value.")]
    [InlineData("Smtp__Password=geheim\\\nSmtp__User=kai", "Line 1 has another setting in its value.")]
    [InlineData("Smtp__Port=587 Smtp__Password=geheim", "Line 1 has another setting in its value.")]
    [InlineData("A='a\nb'\nSmtp__From=T\uFFFDpferei", "Line 3 isn't UTF-8 text.")]
    [InlineData("services__admin-api__http__0=http://a", "Line 1 must begin with 'services__admin_api__http__0='.")]
    public void A_line_that_systemd_would_misread_is_refused(string text, string problem) =>
        Assert.StartsWith(problem, Assert.Single(Check(text).FindProblems()), StringComparison.Ordinal);

    [Fact]
    public void A_log_is_shown_without_current_secrets_and_without_the_lines_that_systemd_has_ignored() =>
        Password
            .Array[3]
            .ForAll(secrets =>
            {
                var mask = new SecretMask(
                    new SettingsFile($"Smtp__Password={secrets[0]}\nConnectionStrings__maindb=Password={secrets[1]};Port=1")
                );
                var log =
                    $"'{secrets[0]}' and {secrets[1]}\nIgnoring invalid environment assignment 'Smtp:Password={secrets[2]}': /etc/a\nEnd";

                Assert.Equal("'***' and ***\nIgnoring invalid environment assignment ***\nEnd", mask.Apply(log));
            });

    private static string ToVariable(string key) => key.Replace(":", "__", StringComparison.Ordinal);

    private static LineCheck Check(string text) => new(new SettingsFile(text), new SettingNames(Keys));
}
