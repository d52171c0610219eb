using CsCheck;
using ProductPlatform.Fixtures.Typing;
using ProductPlatform.Operations.Backups;
using ProductPlatform.Server.Backups;
using ProductPlatform.Server.Settings;

namespace ProductPlatform.UnitTests.OneServer;

/// <summary>Tests the access rules and the other settings of a server after a restore.</summary>
public sealed class RestoredAccessTests : IDisposable
{
    private const string SecondFactor = "SignIn__RequireSecondFactor";
    private const string Writes = "Api__AnonymousWrites";

    private readonly Backup _backup = new(Directory.CreateTempSubdirectory("productplatform-").FullName);

    public void Dispose() => Directory.Delete(_backup.Folder, recursive: true);

    [Theory]
    [InlineData(AccessRule.ServerFile, $"{SecondFactor}=true", $"{SecondFactor}=", $"{SecondFactor}=true")]
    [InlineData(AccessRule.ServerFile, "", $"{Writes}=true", $"{Writes}=false")]
    [InlineData(AccessRule.RuleFile, $"{SecondFactor}=true", "", $"{SecondFactor}=true")]
    [InlineData("other", "", $"{Writes}=true", $"{Writes}=false")]
    public void A_server_becomes_as_strict_as_the_backup(string file, string saved, string current, string expected) =>
        Assert.Equal([expected], FindChanges(file, saved, current, RestoreTarget.UsedServer));

    [Theory]
    [InlineData($"{Writes}=true", "")]
    [InlineData("", $"{SecondFactor}=true")]
    [InlineData($"{Writes}=true", $"{Writes}=true")]
    [InlineData("", "")]
    public void An_installed_server_keeps_rules_that_are_equal_or_stricter(string saved, string current) =>
        Assert.Empty(FindChanges(AccessRule.ServerFile, saved, current, RestoreTarget.UsedServer));

    [Fact]
    public void The_replacement_of_a_lost_server_keeps_serving_its_clients() =>
        Assert.Equal([$"{Writes}=true"], FindChanges(AccessRule.ServerFile, $"{Writes}=true", current: "", RestoreTarget.EmptyServer));

    [Fact]
    public void A_revoked_key_returns_only_on_a_new_server()
    {
        const string saved = $"Storefront__ApiKeys=revoked\n{Writes}=true\nApi__AnonymousWriteNetworks=10.0.0.0/8";

        Assert.Empty(FindChanges(AccessRule.ServerFile, saved, current: "", RestoreTarget.UsedServer));
        Assert.Equal(
            ["Storefront__ApiKeys=revoked"],
            FindChanges(AccessRule.ServerFile, saved, current: "", RestoreTarget.NewInstallation)
        );
    }

    [Theory]
    [InlineData("https://shop.example", 3)]
    [InlineData("https://trial.example", 1)]
    public void A_trial_under_another_name_gets_neither_the_copy_command_nor_the_heartbeat(string address, int count)
    {
        const string saved =
            "Storefront__Address=https://shop.example\nSmtp__Host=a\nServer__CopyCommand=b\nserver__heartbeaturl=https://c";

        var changes = FindChanges(AccessRule.ServerFile, saved, $"Storefront__Address={address}", RestoreTarget.NewInstallation);

        Assert.Equal(((string[])["Smtp__Host=a", "Server__CopyCommand=b", "server__heartbeaturl=https://c"])[..count], changes);
    }

    [Fact]
    public void A_new_server_leaves_out_exactly_the_invalid_settings() =>
        Gen.Select(Gen.OneOf("Smtp", "Catalogue", "Proxy"), Gen.OneOf("valid", "valid", "invalid"))
            .Array[0, 8]
            .ForAll(lines =>
            {
                var changes = lines.Index().ToDictionary(line => $"{line.Item.Item1}__Name{line.Index}", line => line.Item.Item2);

                var selecting = RestoredSettings.SelectValidAsync(changes, added => Task.FromResult(!added.ContainsValue("invalid")));

                Assert.Equal(changes.Where(change => change.Value == "valid").ToDictionary(), selecting.GetAwaiter().GetResult());
            });

    [Fact]
    public async Task Settings_that_need_each_other_are_kept_beside_an_invalid_one()
    {
        var changes = new SettingsFile("Smtp__Host=a\nSmtp__Port=many\nSmtp__From=b").Variables.ToDictionary();

        var valid = await RestoredSettings.SelectValidAsync(changes, added =>
            Task.FromResult(!added.ContainsKey("Smtp__Port") && added.ContainsKey("Smtp__Host") == added.ContainsKey("Smtp__From"))
        );

        Assert.Equal(["Smtp__Host", "Smtp__From"], valid.Keys);
    }

    private IEnumerable<string> FindChanges(string file, string saved, string current, RestoreTarget target)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(_backup.GetPath(file))!);
        File.WriteAllText(_backup.GetPath(file), saved);
        return RestoredSettings.FindChanges(_backup, new SettingsFile(current), target).Select(change => $"{change.Key}={change.Value}");
    }
}
