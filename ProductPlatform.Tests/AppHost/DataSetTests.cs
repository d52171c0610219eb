using Aspire.Hosting;
using ProductPlatform.AppHost.Storage;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.Tests.AppHost;

public sealed class DataSetTests : IDisposable
{
    private const string Production = "--environment=Production";
    private const string Development = "--environment=Development";

    private readonly TemporaryData _root = new();

    private string Separate => Path.Combine(_root.Folder, "production");

    public void Dispose() => _root.Dispose();

    [Theory]
    [InlineData(true, Production)]
    [InlineData(true, Development, "--DataSet=production")]
    [InlineData(false, Development)]
    [InlineData(false, Production, "--DataSet=development")]
    public void Production_has_its_own_folder(bool isSeparate, params string[] arguments) =>
        Assert.Equal(isSeparate ? Separate : _root.Folder, Choose(arguments).Folder);

    [Fact]
    public void A_configured_directory_is_used_in_every_environment() =>
        Assert.Equal(Path.GetFullPath("elsewhere"), Choose(Production, "--DataDirectory=elsewhere").Folder);

    [Fact]
    public void An_unknown_data_set_is_refused()
    {
        var error = Assert.Throws<DistributedApplicationException>(() => Choose("--DataSet=live"));

        Assert.Equal("DataSet = 'live' is not valid. Use development or production.", error.Message);
    }

    [Fact]
    public void Production_passes_over_data_that_Development_has_created()
    {
        Start(Development);

        Assert.Equal(Separate, Choose(Production).Folder);
    }

    [Theory]
    [InlineData("mysql-mariadb/data/ibdata1")]
    [InlineData("containers")]
    [InlineData("pictures/1.webp")]
    public void Production_refuses_to_pass_over_data_of_an_unknown_environment(string entry)
    {
        _root.Add(entry);
        // A start of Development doesn't show who has entered the data.
        Start(Development);

        var error = Assert.Throws<DistributedApplicationException>(() => Choose(Production));

        Assert.Contains("--DataSet=development", error.Message, StringComparison.Ordinal);
        Assert.Contains("--DataSet=production", error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--DataSet=development")]
    [InlineData("--DataSet=production")]
    public void The_choice_for_such_data_is_needed_only_once(string choice)
    {
        _root.Add("mysql-mariadb/data/ibdata1");

        var chosen = Start(Production, choice);
        Start(Development);

        Assert.Equal(chosen, Choose(Production).Folder);
    }

    [Fact]
    public void An_existing_folder_of_Production_is_used_without_a_record()
    {
        _root.Add("mysql-mariadb/data/ibdata1");
        _root.Add("production/mysql-mariadb/data/ibdata1");

        Assert.Equal(Separate, Choose(Production).Folder);
    }

    [Fact]
    public void A_second_run_gets_separate_data_in_Development_and_is_refused_in_Production()
    {
        using var first = Choose(Development).Acquire(Create(Development).Environment);

        using var second = Choose(Development).Acquire(Create(Development).Environment);

        Assert.Equal(Path.Combine(_root.Folder, "2"), second.Path);
        Assert.Throws<DistributedApplicationException>(() =>
            Choose(Production, "--DataSet=development").Acquire(Create(Production).Environment)
        );
    }

    [Fact]
    public void A_start_with_other_servers_does_not_change_the_recorded_ones()
    {
        var environment = Create(Development).Environment;
        var volumes = VolumeChoice.CreateNames();
        (Installation.Read(_root.Folder) with { Volumes = volumes }).Save(environment, ServerKind.Containers);

        Installation.Read(_root.Folder).Save(environment, ServerKind.Native);

        var installation = Installation.Read(_root.Folder);
        Assert.Equal((ServerKind.Containers, volumes), (installation.Servers, installation.Volumes));
    }

    [Theory]
    [InlineData("")]
    [InlineData("null")]
    [InlineData("""{"servers":"cloud"}""")]
    [InlineData("""{"volumes":{"database":"one"}}""")]
    public void A_damaged_record_is_refused(string content)
    {
        _root.Add(Installation.FileName, content);

        var error = Assert.Throws<DistributedApplicationException>(() => Installation.Read(_root.Folder));

        Assert.Contains("installation.json cannot be read", error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("mysql-mariadb")]
    [InlineData("messaging")]
    public void A_missing_folder_of_a_native_server_is_refused(string lost)
    {
        _root.Add(Installation.FileName, """{"servers":"native","folders":["mysql-mariadb","messaging"]}""");
        _root.Add("mysql-mariadb/server.pid");
        _root.Add("messaging/server.pid");
        Directory.Delete(Path.Combine(_root.Folder, lost), recursive: true);

        var error = Assert.Throws<DistributedApplicationException>(() =>
            NativeData.Check(Installation.Read(_root.Folder), "mysql-mariadb", "mariadbd")
        );

        Assert.StartsWith($"The data of a server is missing: {Path.Combine(_root.Folder, lost)}.", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void MySQL_does_not_start_empty_beside_the_data_of_MariaDB()
    {
        _root.Add("mysql-mariadb/data/ibdata1");

        var error = Assert.Throws<DistributedApplicationException>(() =>
            NativeData.Check(Installation.Read(_root.Folder), "mysql-mysql", "mysqld")
        );

        Assert.Contains("SERVER_PROGRAMS", error.Message, StringComparison.Ordinal);
    }

    private IDistributedApplicationBuilder Create(params string[] arguments) =>
        PartialAppHost.Create([$"--AppHost:DefaultDataDirectory={_root.Folder}", .. arguments]);

    private DataSet Choose(params string[] arguments) => DataSet.Choose(Create(arguments));

    /// <summary>Writes the record of a start, and returns its folder.</summary>
    private string Start(params string[] arguments)
    {
        var builder = Create(arguments);
        var folder = DataSet.Choose(builder).Folder;
        Installation.Read(folder).Save(builder.Environment, ServerKind.Native);
        return folder;
    }
}
