using ProductPlatform.Operations.Backups;
using ProductPlatform.Server.Backups;
using ProductPlatform.Server.Settings;

namespace ProductPlatform.UnitTests.OneServer;

/// <summary>Tests the access rules of a server after a restore.</summary>
public sealed class RestoredAccessTests : IDisposable
{
    private const string Hidden = "Api__HiddenProductsNeedToken";
    private const string SecondFactor = "SignIn__RequireSecondFactor";
    private const string Writes = "Api__AnonymousWrites";

    private readonly Backup _backup = new(Directory.CreateTempSubdirectory("productplatform-").FullName);

    public void Dispose() => Directory.Delete(_backup.Folder, recursive: true);

    [Theory]
    [InlineData(AccessRule.ServerFile, $"{Hidden}=true", $"{Hidden}=false", $"{Hidden}=true")]
    [InlineData(AccessRule.ServerFile, $"{SecondFactor}=true", $"{SecondFactor}=", $"{SecondFactor}=true")]
    [InlineData(AccessRule.ServerFile, "", $"{Writes}=true", $"{Writes}=false")]
    [InlineData(AccessRule.RuleFile, $"{SecondFactor}=true", "", $"{SecondFactor}=true")]
    [InlineData("other", "", "", $"{Hidden}=true")]
    public void A_server_becomes_as_strict_as_the_backup(string file, string saved, string current, string expected) =>
        Assert.Equal([expected], FindChanges(file, saved, current, isNew: false));

    [Theory]
    [InlineData($"{Writes}=true", "")]
    [InlineData($"{Hidden}=false", $"{Hidden}=true")]
    [InlineData("", $"{SecondFactor}=true")]
    [InlineData($"{Writes}=true", $"{Writes}=true")]
    [InlineData("", "")]
    public void An_installed_server_keeps_rules_that_are_equal_or_stricter(string saved, string current) =>
        Assert.Empty(FindChanges(AccessRule.ServerFile, saved, current, isNew: false));

    [Fact]
    public void The_replacement_of_a_lost_server_keeps_serving_its_clients() =>
        Assert.Equal([$"{Writes}=true"], FindChanges(AccessRule.ServerFile, $"{Writes}=true", current: "", isNew: true));

    private IEnumerable<string> FindChanges(string file, string saved, string current, bool isNew)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(_backup.GetPath(file))!);
        File.WriteAllText(_backup.GetPath(file), saved);
        return BackupSecrets.FindChanges(_backup, new SettingsFile(current), isNew).Select(change => $"{change.Key}={change.Value}");
    }
}
