using Aspire.Hosting;
using Microsoft.Extensions.Configuration;
using ProductPlatform.AppHost.Servers;
using ProductPlatform.AppHost.Storage;
using ProductPlatform.Hosting;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.AppHost;

public sealed class ServerSourceTests
{
    private const string Running = """{"runtime":"docker","installed":true,"running":true}""";
    private const string Stopped = """{"runtime":"docker","installed":true,"running":false,"error":"Cannot connect\nIs it running?"}""";
    private const string Missing = """{"runtime":"docker","installed":false,"error":"docker: command not found"}""";

    private static readonly string[] Connections = ["maindb", "messaging"];

    [Theory]
    [InlineData(null)]
    [InlineData("native", "--Servers=native")]
    [InlineData("native", "--Servers=Native")]
    [InlineData("external", "--Servers=external", "--ConnectionStrings:maindb=a", "--ConnectionStrings:messaging=b")]
    [InlineData("external", "--ConnectionStrings:maindb=a", "--ConnectionStrings:messaging=b")]
    [InlineData("external", "--Servers=auto", "--ConnectionStrings:maindb=a", "--ConnectionStrings:messaging=b")]
    [InlineData("native", "--Servers=native", "--ConnectionStrings:maindb=a", "--ConnectionStrings:messaging=b")]
    public void The_configuration_determines_the_source_of_the_servers(string? expected, params string[] arguments) =>
        Assert.Equal(expected, ServerSource.FindConfigured(Configure(arguments), Connections)?.ToSetting());

    [Theory]
    [InlineData("--Servers=external", "ConnectionStrings:messaging")]
    [InlineData("--ConnectionStrings:maindb=a", "ConnectionStrings:messaging")]
    [InlineData("--Servers=cloud", "Use auto, containers, native or external")]
    public void An_invalid_configuration_is_reported_with_the_remedy(string argument, string expected)
    {
        var error = Assert.Throws<DistributedApplicationException>(() => ServerSource.FindConfigured(Configure(argument), Connections));

        Assert.Contains(expected, error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("docker", Running)]
    [InlineData("podman", """{"runtime":"podman","installed":true,"running":true}""")]
    [InlineData(null, Stopped)]
    [InlineData(null, Missing)]
    public async Task New_data_is_in_containers_if_the_orchestrator_supports_them(string? expected, string engine)
    {
        using var data = new TemporaryData();

        Assert.Equal(expected, (await ChooseAsync(engine, data.Folder))?.Name);
    }

    [Theory]
    [InlineData("mysql-mariadb/data/ibdata1", "")]
    [InlineData("installation.json", """{"servers":"native"}""")]
    public async Task Native_data_is_used_although_an_engine_runs(string entry, string content)
    {
        using var data = new TemporaryData();
        data.Add(entry, content);

        Assert.Null(await ChooseAsync(Running, data.Folder));
    }

    [Theory]
    [InlineData("containers", "", "data is in containers")]
    [InlineData("installation.json", """{"servers":"containers"}""", "data is in containers")]
    [InlineData("commands/admin-worker.json.lock", "", "data may be in containers")]
    [InlineData("installation.json", """{"servers":"external","environment":"Production"}""", "is on external servers")]
    public async Task Native_servers_do_not_start_empty_if_the_data_is_elsewhere(string entry, string content, string expected)
    {
        using var data = new TemporaryData();
        data.Add(entry, content);

        var error = await Assert.ThrowsAsync<DistributedApplicationException>(() => ChooseAsync(Stopped, data.Folder));

        Assert.Contains(expected, error.Message, StringComparison.Ordinal);
        Assert.Null(await ChooseAsync(Stopped, data.Folder, ServerKind.Native));
    }

    [Fact]
    public async Task A_stopped_engine_is_reported_if_the_servers_are_not_installed()
    {
        using var data = new TemporaryData();

        var error = await Assert.ThrowsAsync<DistributedApplicationException>(() => ChooseAsync(Stopped, data.Folder, hasPrograms: false));

        Assert.Contains("cannot be used (Cannot connect Is it running?). Start it", error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Stopped, "Cannot connect Is it running?")]
    [InlineData(Missing, "docker: command not found")]
    public async Task Containers_without_a_usable_engine_are_reported_with_instructions(string engine, string reason)
    {
        using var data = new TemporaryData();

        var error = await Assert.ThrowsAsync<DistributedApplicationException>(() =>
            ChooseAsync(engine, data.Folder, ServerKind.Containers)
        );

        Assert.Contains(reason, error.Message, StringComparison.Ordinal);
        Assert.EndsWith("Or set Servers to native or external.", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Missing_programs_are_reported_in_one_error_with_their_packages()
    {
        var error = Assert.Throws<DistributedApplicationException>(() => ServerPrograms.Find(null, [Path.GetTempPath()]));

        Assert.Contains("mariadb-server-core mariadb-client-core rabbitmq-server", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Programs_in_the_configured_folders_have_priority()
    {
        using var own = new Programs("mysqld", "rabbitmq-server", "rabbitmqctl", "epmd");
        using var other = new Programs("mariadbd", "mariadb-install-db");

        var programs = ServerPrograms.Find($"/nowhere{Path.PathSeparator}{other.Folder}", [own.Folder]);

        Assert.Equal(Path.Combine(other.Folder, "mariadbd"), programs.MySql.Server);
        Assert.Equal(Path.Combine(own.Folder, "rabbitmq-server"), programs.RabbitMq.Server);
    }

    [Fact]
    public void Configured_folders_without_a_server_are_reported()
    {
        using var own = new Programs("mysqld", "rabbitmq-server", "rabbitmqctl", "epmd");

        var error = Assert.Throws<DistributedApplicationException>(() => ServerPrograms.Find("/nowhere", [own.Folder]));

        Assert.Contains("SERVER_PROGRAMS is '/nowhere'", error.Message, StringComparison.Ordinal);
    }

    private static IConfiguration Configure(params string[] arguments) => new ConfigurationBuilder().AddCommandLine(arguments).Build();

    private static async Task<ContainerEngine?> ChooseAsync(
        string engine,
        string folder,
        ServerKind? configured = null,
        bool hasPrograms = true
    )
    {
        using var orchestrator = new FakeOrchestrator(engine);
        var configuration = Configure($"--DcpPublisher:CliPath={orchestrator.Path}");
        return await ServerSource.ChooseEngineAsync(configuration, configured, Installation.Read(folder), hasPrograms);
    }

    /// <summary>A folder with executable files.</summary>
    private sealed class Programs : IDisposable
    {
        public Programs(params string[] names)
        {
            foreach (var name in names)
                File.WriteAllText(Path.Combine(Folder, name), "");
        }

        public string Folder { get; } = Directory.CreateTempSubdirectory().FullName;

        public void Dispose() => Directory.Delete(Folder, recursive: true);
    }

    /// <summary>A program that returns the response of <c>dcp info</c> for a container engine.</summary>
    private sealed class FakeOrchestrator : IDisposable
    {
        public FakeOrchestrator(string engine)
        {
            Requires.Linux("shell scripts");
            File.WriteAllText(Path, $"#!/bin/sh\ncat <<'END'\n{{\"version\":\"0.26.6\",\"containers\":{engine}}}\nEND\n");
            if (!OperatingSystem.IsWindows())
                File.SetUnixFileMode(Path, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        }

        public string Path { get; } = System.IO.Path.GetTempFileName();

        public void Dispose() => File.Delete(Path);
    }
}
