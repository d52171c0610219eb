using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Hosting.Internal;
using ProductPlatform.AppHost.Lifecycle;
using ProductPlatform.Operations.Backups;

namespace ProductPlatform.Tests.Backup;

/// <summary>Tests that the access rules of a data directory move with its backups.</summary>
public sealed class DirectoryAccessTests : IDisposable
{
    private const string SecondFactor = "SignIn__RequireSecondFactor";

    private readonly TemporaryData _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData("Production", "hidden-products-need-token", "")]
    [InlineData("Production", "require-second-factor", $"{SecondFactor}=true")]
    [InlineData("Development", "", "")]
    public void A_new_directory_gets_the_rules_of_the_saved_one(string environment, string marker, string expected)
    {
        _files.Add("first/installation.json", $$"""{ "environment": "{{environment}}" }""");
        _files.Add($"first/{(marker is "" ? "other" : marker)}");

        BackUp();

        Assert.Equal(expected, RestoreAndStart());
    }

    [Fact]
    public void The_settings_of_the_last_start_are_saved_from_a_shell_that_lacks_them()
    {
        _files.Add("first/installation.json", """{ "environment": "Production" }""");
        Start(Open("first", "--SignIn:RequireSecondFactor=True"), "Production");

        BackUp();

        Assert.Equal($"{SecondFactor}=true", RestoreAndStart());
    }

    [Fact]
    public void The_backup_of_a_server_brings_its_rules()
    {
        _files.Add(
            $"backup/{AccessRule.ServerFile}",
            $"Api__HiddenProductsNeedToken=false\n#{SecondFactor}=false\n{SecondFactor}=\"true\"\n"
        );

        Assert.Equal($"{SecondFactor}=true", RestoreAndStart());
        Assert.Equal("", Start(Open("second"), "Development"));
    }

    private static string Start(DirectoryAccess access, string environment) =>
        string.Join(
            ' ',
            access.ChooseVariables(new HostingEnvironment { EnvironmentName = environment }).Select(pair => $"{pair.Key}={pair.Value}")
        );

    private DirectoryAccess Open(string folder, params string[] settings) =>
        new(Path.Combine(_files.Folder, folder), new ConfigurationBuilder().AddCommandLine(settings).Build());

    private void BackUp()
    {
        foreach (var (file, content) in Open("first").Collect())
            _files.Add($"backup/{file}", System.Text.Encoding.UTF8.GetString(content));
    }

    private string RestoreAndStart()
    {
        Open("second").Restore(new Operations.Backups.Backup(Path.Combine(_files.Folder, "backup")));
        return Start(Open("second"), "Production");
    }
}
