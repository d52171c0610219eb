using CsCheck;
using ProductPlatform.Operations;
using ProductPlatform.Server.Backups;
using ProductPlatform.Server.Settings;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.UnitTests.OneServer;

/// <summary>Tests how the server command reads and changes /etc/productplatform.env. The syntax is that of systemd.exec(5).</summary>
public sealed class SettingsFileTests
{
    private static readonly Site Site = new SiteRequest("shop.example.org", "ann@example.org").Apply(earlier: null);

    [Theory]
    [InlineData("  A = two words  \r\n", "two words")]
    [InlineData("A=first\nA=last", "last")]
    [InlineData("#A=comment\n;A=comment", null)]
    [InlineData("A=\nB=other", null)]
    [InlineData("A=rsync \"$1\" host: # no comment", "rsync \"$1\" host: # no comment")]
    [InlineData("A='a \\ \"b\"'", "a \\ \"b\"")]
    [InlineData("A=\"a \\\"b\\\" \\$c \\n\"", "a \"b\" $c \\n")]
    [InlineData("A=\"first\nA=second\"", "first\nA=second")]
    [InlineData("A=one \\\ntwo\\\\", "one two\\")]
    [InlineData("x-A=ignored", null)]
    public void A_value_is_read_as_systemd_reads_it(string text, string? expected) => Assert.Equal(expected, new SettingsFile(text)["A"]);

    [Fact]
    public void Any_value_is_read_as_it_was_written_and_other_lines_stay() =>
        Gen.String[Gen.Char["a $#'\"\\\n=ü"], 1, 12]
            .Sample(
                value =>
                {
                    var settings = new SettingsFile("# Mine\nA='old\nvalue'\nB=kept");
                    settings.Set("A", value);
                    settings.Set("C", value);

                    Assert.Equal((value, "kept", value), (settings["A"], settings["B"], settings["C"]));
                    Assert.StartsWith("# Mine\n", settings.Text, StringComparison.Ordinal);
                },
                seed: "0000000000aa"
            );

    [Fact]
    public void A_new_installation_gets_its_addresses_and_a_repetition_changes_nothing()
    {
        var settings = InitialSettings.Apply(new SettingsFile(""), Site);

        Assert.Equal(
            ("https://shop.example.org", "https://admin.shop.example.org"),
            (settings["Storefront__Address"], settings["Proxy__PublicAddress"])
        );
        Assert.Equal(settings.Text, InitialSettings.Apply(settings, Site).Text);
    }

    [Fact]
    public void Connection_strings_of_the_owner_are_kept_and_the_installation_is_still_a_new_one()
    {
        var settings = InitialSettings.Apply(new SettingsFile("ConnectionStrings__maindb=Server=db"), Site);

        Assert.Equal("Server=db", settings["ConnectionStrings__maindb"]);
        Assert.Equal("", settings.Variables["SECRET_NAME"]);
    }

    [Fact]
    public void An_existing_installation_keeps_its_secret_and_its_proxies()
    {
        var existing = new SettingsFile("Internal__Secret=mine\nProxy__KnownProxies=10.0.0.1\nservices__admin-api__http__0=http://a");

        var settings = InitialSettings.Apply(existing, Site);

        Assert.Equal("mine", settings["Internal__Secret"]);
        Assert.Equal("10.0.0.1,127.0.0.1", settings["Proxy__KnownProxies"]);
        Assert.Equal("http://a", settings["services__admin_api__http__0"]);
    }

    [Fact]
    public void The_restart_command_in_an_existing_file_is_corrected()
    {
        const string line = "# After a change, run: sudo systemctl restart 'productplatform-*-api' 'productplatform-*-worker'\n";

        var settings = InitialSettings.Apply(new SettingsFile($"{line}Internal__Secret=mine"), Site);

        Assert.StartsWith("# After a change, run: sudo productplatform restart\n", settings.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("")]
    [InlineData("# The settings of ProductPlatform. See docs/moved and docs/removed.\nInternal__Secret=mine")]
    public void The_first_line_names_existing_pages_and_the_folder_of_the_manual(string existing)
    {
        var words = InitialSettings.Apply(new SettingsFile(existing), Site).Text.Split('\n')[0].Split(' ');
        var pages = Array.FindAll(words, word => word.StartsWith("docs/", StringComparison.Ordinal));

        Assert.Equal("/usr/local/lib/productplatform/current/programs/ProductPlatform.Server/manual", words[^1]);
        Assert.NotEmpty(pages);
        Assert.All(pages, page => Assert.True(File.Exists(Path.Combine(Repository.Root, page)), page));
    }

    [Fact]
    public void A_generated_secret_has_every_kind_of_character_that_a_password_policy_requires() =>
        Assert.Matches("^(?=.*[A-Z])(?=.*[a-z])(?=.*[0-9])(?=.*-)[A-Za-z0-9-]{48,}$", InitialSettings.CreateSecret());

    [Fact]
    public void A_restore_adds_missing_settings_but_none_that_select_the_data_of_the_other_server()
    {
        var saved = new SettingsFile("Smtp__Host=old\nSmtp__Password=old\nSQL_HOST=db\nPictures__Folder=/b\nconnectionstrings__maindb=x");

        var missing = RestoredSettings.FindMissing(saved, current: new SettingsFile("Smtp__Password=rotated"));

        Assert.Equal(["Smtp__Host"], missing.Keys);
    }

    [Theory]
    [InlineData("Server__KeepDays=0")]
    [InlineData("Server__KeepDays=two")]
    [InlineData("Server__BackupFolder=backups")]
    public void An_invalid_setting_is_named(string line)
    {
        var error = Assert.Throws<OperationException>(() => new SettingsFile(line).Bind<ServerOptions>(ServerOptions.SectionName));

        Assert.Contains(line["Server__".Length..].Split('=')[0], error.Message, StringComparison.Ordinal);
    }
}
