using System.Text.Json.Nodes;
using Aspire.Hosting;
using CliWrap;
using ProductPlatform.AppHost.Servers;
using ProductPlatform.AppHost.Storage;
using ProductPlatform.Hosting;
using ProductPlatform.Hosting.MySql;
using ProductPlatform.Hosting.RabbitMq;
using ProductPlatform.Operations;
using ProductPlatform.Operations.Backups;
using ProductPlatform.ReleaseCapture;
using ProductPlatform.Server.Backups;
using ProductPlatform.Server.Machine;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;
using ReleasedBackup = ProductPlatform.Operations.Backups.Backup;

namespace ProductPlatform.SystemTests.Releases;

/// <summary>Tests that today's programs accept the settings and find the data folders of each release. No server runs.</summary>
public sealed class ReleasedInstallationTests : IDisposable
{
    private const string CheckoutVolume = "productplatform.apphost-0123456789-mysql-data";

    private readonly TemporaryData _root = new();

    public static TheoryData<string> Commits => [.. ReleasedVersions.Captured];

    public static TheoryData<string> CommitsWithServer =>
        [.. ReleasedVersions.Captured.Where(commit => File.Exists(Path.Combine(Open(commit).Backup, AccessRule.ServerFile)))];

    public void Dispose() => _root.Dispose();

    [Theory]
    [MemberData(nameof(CommitsWithServer))]
    public async Task The_settings_and_the_site_of_a_server_are_accepted(string commit)
    {
        Requires.Linux("the settings of a server");
        var backup = new ReleasedBackup(Open(commit).Backup);
        var settings = BackupSecrets.ReadSettings(backup);

        var verdict = await Server.Platform.SettingsCheck.ExamineAsync(settings, GetProgram, CancellationToken.None);
        var site = JsonNode.Parse(Files.ToJson(BackupSecrets.FindSite(backup)))!;

        Assert.Empty(verdict.Problems);
        Assert.All(verdict.Warnings, warning => Assert.Contains("Api__HiddenProductsNeedToken", warning, StringComparison.Ordinal));
        var released = JsonNode.Parse(await File.ReadAllTextAsync(backup.GetPath("secrets/server.json")))!.AsObject();
        // The addresses of photos have no host now.
        released.Remove("pictureAddress");
        Assert.All(released, member => Assert.Equal(member.Value?.ToJsonString(), site[member.Key]?.ToJsonString()));

        Command GetProgram(Service service) =>
            Cli.Wrap(Path.ChangeExtension(Repository.Program(service.Program), null))
                .WithWorkingDirectory(Path.GetDirectoryName(Repository.Program(service.Program))!)
                .WithEnvironmentVariables(settings.Variables.ToDictionary(variable => variable.Key, variable => (string?)variable.Value));
    }

    [Theory]
    [MemberData(nameof(Commits))]
    public void Development_finds_its_data(string commit)
    {
        Open(commit).Read<DataFolders>(ReleaseFolder.DataFoldersFile).Development.Create(_root.Folder);

        AssertOpens(_root.Folder, Choose("--environment=Development"));
    }

    [Theory]
    [MemberData(nameof(Commits))]
    public void Production_finds_its_data_or_names_the_option_that_opens_it(string commit)
    {
        Open(commit).Read<DataFolders>(ReleaseFolder.DataFoldersFile).Production.Create(_root.Folder);
        var own = Path.Combine(_root.Folder, "production");

        if (Directory.Exists(own))
        {
            AssertOpens(own, Choose("--environment=Production"));
            return;
        }

        var refusal = Assert.Throws<DistributedApplicationException>(() => Choose("--environment=Production"));
        Assert.Contains("To continue with it, add --DataSet=development.", refusal.Message, StringComparison.Ordinal);
        AssertOpens(_root.Folder, Choose("--environment=Production", "--DataSet=development"));
    }

    private static ReleaseFolder Open(string commit) => new(ReleasedVersions.GetFolder(commit));

    private static void AssertOpens(string folder, DataSet chosen)
    {
        Assert.Equal(folder, chosen.Folder);
        var installation = Installation.Read(folder);
        Assert.False(installation.IsNew);
        Assert.Equal(ServerKind.Native, installation.Servers);
        // A start with containers must not adopt the volumes of another checkout.
        string[] volumes = ["productplatform.apphost-abcdefabcd-mysql-data", "productplatform.apphost-abcdefabcd-messaging-data"];
        Assert.Null(new VolumeChoice(volumes, CheckoutVolume, "docker").Find(chosen, installation, configured: null));

        // The servers would start empty in a folder with another name, and the broker also under another node name.
        var database = NativeMySql.GetFolderName(PlatformServers.MySqlName, new MySqlProgram("mariadbd", "mariadb-install-db"));
        NativeData.Check(installation, database, "mariadbd");
        var broker = Path.Combine(folder, PlatformServers.MessagingName);
        var node = new RabbitMqFiles(new RabbitMqProgram("", "", ""), broker).Environment;
        string[] stored =
        [
            Path.Combine(folder, database, "data", PlatformServers.AdminDbName),
            Path.Combine(folder, database, "data", PlatformServers.MainDbName),
            Path.Combine(broker, Path.GetFileName(node["RABBITMQ_MNESIA_BASE"]), node["RABBITMQ_NODENAME"]),
        ];
        Assert.All(stored, path => Assert.True(Directory.Exists(path), $"The release has no folder {path}."));
    }

    private DataSet Choose(params string[] arguments) =>
        DataSet.Choose(PartialAppHost.Create([$"--AppHost:DefaultDataDirectory={_root.Folder}", .. arguments]));
}
