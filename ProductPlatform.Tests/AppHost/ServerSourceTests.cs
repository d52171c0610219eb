using Aspire.Hosting;
using ProductPlatform.AppHost.Servers;
using ProductPlatform.Hosting;
using ProductPlatform.Testing;
using ProductPlatform.Testing.Servers;

namespace ProductPlatform.Tests.AppHost;

public sealed class ServerSourceTests
{
    private static readonly string[] Connections = ["maindb", "messaging"];

    [Theory]
    [InlineData("native", "--Servers=native")]
    [InlineData("native", "--Servers=Native")]
    [InlineData("external", "--Servers=external", "--ConnectionStrings:maindb=a", "--ConnectionStrings:messaging=b")]
    [InlineData("external", "--ConnectionStrings:maindb=a", "--ConnectionStrings:messaging=b")]
    [InlineData("external", "--Servers=auto", "--ConnectionStrings:maindb=a", "--ConnectionStrings:messaging=b")]
    [InlineData("native", "--Servers=native", "--ConnectionStrings:maindb=a", "--ConnectionStrings:messaging=b")]
    public async Task The_configuration_determines_the_source_of_the_servers(string expected, params string[] arguments)
    {
        var builder = PartialAppHost.Create(arguments);

        Assert.Equal(expected, await ServerSource.ChooseAsync(builder, Connections));
    }

    [Theory]
    [InlineData("--Servers=native")]
    [InlineData("--ConnectionStrings:maindb=a", "--ConnectionStrings:messaging=b")]
    public async Task Published_applications_always_use_containers(params string[] arguments)
    {
        var builder = PartialAppHost.Create(["--publisher", "manifest", "--output-path", "unused.json", .. arguments]);

        Assert.Equal("containers", await ServerSource.ChooseAsync(builder, Connections));
    }

    [Theory]
    [InlineData("--Servers=external")]
    [InlineData("--ConnectionStrings:maindb=a")]
    public async Task A_missing_connection_string_is_reported_by_name(params string[] arguments)
    {
        var builder = PartialAppHost.Create(arguments);

        var error = await Assert.ThrowsAsync<DistributedApplicationException>(() => ServerSource.ChooseAsync(builder, Connections));

        Assert.Contains("ConnectionStrings:messaging", error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("auto", "containers", """{"installed":true,"running":true}""")]
    [InlineData("auto", "native", """{"installed":true,"running":false,"error":"Cannot connect to the Docker daemon"}""")]
    [InlineData("auto", "native", """{"installed":false,"error":"docker: command not found"}""")]
    [InlineData("containers", "containers", """{"installed":true,"running":true}""")]
    public async Task Containers_are_used_if_the_orchestrator_supports_them(string wanted, string expected, string engine)
    {
        using var orchestrator = new FakeOrchestrator(engine);
        using var data = new Programs();
        var builder = PartialAppHost.Create(
            $"--Servers={wanted}",
            $"--DcpPublisher:CliPath={orchestrator.Path}",
            $"--DataDirectory={data.Folder}"
        );

        Assert.Equal(expected, await ServerSource.ChooseAsync(builder, Connections, hasPrograms: true));
    }

    [Fact]
    public async Task A_stopped_engine_is_reported_if_the_servers_are_not_installed()
    {
        using var stopped = new FakeOrchestrator("""{"installed":true,"running":false,"error":"Cannot connect"}""");
        using var data = new Programs();
        var builder = PartialAppHost.Create($"--DcpPublisher:CliPath={stopped.Path}", $"--DataDirectory={data.Folder}");

        var error = await Assert.ThrowsAsync<DistributedApplicationException>(() =>
            ServerSource.ChooseAsync(builder, Connections, hasPrograms: false)
        );

        Assert.Contains("cannot be used (Cannot connect). Start it", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_source_of_the_existing_data_is_used_again()
    {
        using var running = new FakeOrchestrator("""{"installed":true,"running":true}""");
        using var stopped = new FakeOrchestrator("""{"installed":true,"running":false,"error":"Cannot connect"}""");
        using var data = new Programs();
        Task<string> ChooseAsync(FakeOrchestrator engine) =>
            ServerSource.ChooseAsync(
                PartialAppHost.Create($"--DcpPublisher:CliPath={engine.Path}", $"--DataDirectory={data.Folder}"),
                Connections
            );

        Assert.Equal("containers", await ChooseAsync(running));
        var error = await Assert.ThrowsAsync<DistributedApplicationException>(() => ChooseAsync(stopped));
        Assert.Contains("The platform's data is in containers", error.Message, StringComparison.Ordinal);
        Directory.CreateDirectory(Path.Combine(data.Folder, "mysql-mariadb"));
        Assert.Equal("native", await ChooseAsync(running));
        Assert.Equal("native", await ChooseAsync(stopped));
    }

    [Theory]
    [InlineData(
        """{"installed":true,"running":false,"error":"Cannot connect to the Docker daemon\nIs it running?"}""",
        "Cannot connect to the Docker daemon Is it running?"
    )]
    [InlineData("""{"installed":false,"error":"docker: command not found"}""", "docker: command not found")]
    public async Task Containers_without_a_usable_engine_are_reported_with_instructions(string engine, string reason)
    {
        using var orchestrator = new FakeOrchestrator(engine);
        var builder = PartialAppHost.Create("--Servers=containers", $"--DcpPublisher:CliPath={orchestrator.Path}");

        var error = await Assert.ThrowsAsync<DistributedApplicationException>(() => ServerSource.ChooseAsync(builder, Connections));

        Assert.Contains(reason, error.Message, StringComparison.Ordinal);
        Assert.EndsWith("Or set Servers to native or external.", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_unknown_source_is_reported_with_the_valid_ones()
    {
        var builder = PartialAppHost.Create("--Servers=cloud");

        var error = await Assert.ThrowsAsync<DistributedApplicationException>(() => ServerSource.ChooseAsync(builder, Connections));

        Assert.Contains("native", error.Message, StringComparison.Ordinal);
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
