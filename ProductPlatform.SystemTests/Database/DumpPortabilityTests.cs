using System.IO.Compression;
using Admin.Data;
using Main.Data;
using Microsoft.EntityFrameworkCore;
using MySqlConnector;
using ProductPlatform.Database.Dumps;
using ProductPlatform.Hosting;
using ProductPlatform.SystemTests.Backup;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.SystemTests.Database;

/// <summary>Moves the real schemas with the data of the last release between MariaDB and the shared server, which CI also runs as MySQL.</summary>
[Trait("Category", "Programs")]
public sealed class DumpPortabilityTests : IDisposable
{
    private readonly TemporaryData _files = new();

    public void Dispose() => _files.Dispose();

    [Fact]
    public async Task A_dump_moves_from_MariaDB_to_the_shared_server_and_back()
    {
        var shared = await ServerPair.SharedAsync();
        var programs = Requires.NativeServers();
        var installed = new MySqlProgram(Requires.Program("mariadbd"), Requires.Program("mariadb-install-db"));
        await using var own = programs.MySql.IsMariaDb ? null : await ServerPair.StartAsync(programs with { MySql = installed });
        var mariaDb = own ?? shared;
        var original = await CreateAsync(mariaDb);
        var rows = await ReadRowsAsync(original);

        var there = await CopyAsync(original, shared);
        Assert.Equal(rows, await ReadRowsAsync(there));
        var back = await CopyAsync(there, mariaDb);
        Assert.Equal(rows, await ReadRowsAsync(back));
        Assert.Equal(await ReadSchemasAsync(original), await ReadSchemasAsync(back));

        // The moved schema is the one that the migrations create on that server.
        Assert.Equal(await ReadSchemasAsync(await CreateAsync(shared)), await ReadSchemasAsync(there));
    }

    /// <summary>deploy/backup has written this backup with mysqldump 9.6, from MySQL with the data of that release.</summary>
    [Fact]
    public async Task A_backup_of_mysqldump_is_restored()
    {
        var shared = await ServerPair.SharedAsync();
        var backup = Path.Combine(Repository.Root, "ProductPlatform.SystemTests", "Database", "MySqlBackup");
        await using var admin = await MigrationScenario<AdminDbContext>.CreateAsync("25290ba");
        await using var main = await MigrationScenario<MainDbContext>.CreateAsync("25290ba");
        List<string> rows = [.. await DatabaseImage.ReadRowsAsync(main.Database), .. await DatabaseImage.ReadRowsAsync(admin.Database)];

        Assert.Equal(rows, await ReadRowsAsync(await LoadAsync(backup, shared)));
    }

    /// <summary>deploy/backup of 1.4.0 has written these from MariaDB 10.11 and MySQL 9.6, with the data of that release.</summary>
    [Theory]
    [InlineData("mariadb")]
    [InlineData("mysql")]
    public async Task A_backup_of_the_released_script_has_all_rows_and_its_photo(string server)
    {
        var shared = await ServerPair.SharedAsync();
        var release = ReleasedVersions.GetFolder("de9c23d");
        var source = await Operations.Backups.Backup.OpenAsync(Path.Combine(release, "backup"), CancellationToken.None);
        var expected = await LoadAsync(source.Folder, shared);

        var backup = await Operations.Backups.Backup.OpenAsync(Path.Combine(release, "script-backups", server), CancellationToken.None);
        var restored = await LoadAsync(backup.Folder, shared);

        var rows = await ReadRowsAsync(restored);
        Assert.Contains(rows, row => row.StartsWith("product_user ", StringComparison.Ordinal));
        Assert.Equal(await ReadRowsAsync(expected), rows);
        Assert.Equal(await ReadSchemasAsync(expected), await ReadSchemasAsync(restored));

        // The whole restore also migrates, so it adds columns and changes versions.
        await using var shop = await ToolProcess.CreateEmptyScenarioAsync(shared);
        await ToolProcess.RestoreAsync(shop, [("Pictures__Folder", _files.Folder)], backup.Folder);
        foreach (
            var (table, isAdmin) in new[]
            {
                ("product", true),
                ("users", true),
                ("text_pages", true),
                ("pictures", true),
                ("product_user", false),
            }
        )
        {
            var count = $"SELECT COUNT(*) FROM {table}";
            Assert.Equal(
                await DatabaseImage.QueryAsync(isAdmin ? expected.AdminDatabase : expected.MainDatabase, count),
                await DatabaseImage.QueryAsync(isAdmin ? shop.AdminDatabase : shop.MainDatabase, count)
            );
        }

        var photo = $"{Assert.Single(backup.ListPictureNames())}.webp";
        Assert.Equal(
            await File.ReadAllBytesAsync(source.GetPath($"pictures/{photo}")),
            await File.ReadAllBytesAsync(Path.Combine(_files.Folder, photo))
        );
    }

    private static async Task<Scenario> CreateAsync(ServerPair servers) =>
        new()
        {
            Servers = servers,
            MainDatabase = await MigrateAsync<MainDbContext>(servers),
            AdminDatabase = await MigrateAsync<AdminDbContext>(servers),
            Broker = servers.BrokerUri,
        };

    private static async Task<string> MigrateAsync<TContext>(ServerPair servers)
        where TContext : DbContext
    {
        await using var released = await MigrationScenario<TContext>.CreateAsync(ReleasedVersions.Commits.First(), servers);
        await released.MigrateAsync();
        return released.Database;
    }

    private static async Task<Scenario> CopyAsync(Scenario source, ServerPair servers)
    {
        var target = await ToolProcess.CreateEmptyScenarioAsync(servers);
        foreach (var (from, to) in new[] { (source.MainDatabase, target.MainDatabase), (source.AdminDatabase, target.AdminDatabase) })
        {
            await using var connection = await OpenAsync(from);
            await using var dump = new StringWriter();
            await new DumpWriter(connection, dump).WriteAsync(CancellationToken.None);
            await LoadAsync(new StringReader(dump.ToString()), to);
        }

        return target;
    }

    private static async Task<Scenario> LoadAsync(string backup, ServerPair servers)
    {
        var target = await ToolProcess.CreateEmptyScenarioAsync(servers);
        foreach (var (file, database) in new[] { ("main.sql.gz", target.MainDatabase), ("admin.sql.gz", target.AdminDatabase) })
        {
            using var dump = new StreamReader(new GZipStream(File.OpenRead(Path.Combine(backup, file)), CompressionMode.Decompress));
            await LoadAsync(dump, database);
        }

        return target;
    }

    private static async Task LoadAsync(TextReader dump, string database)
    {
        await using var connection = await OpenAsync(database);
        await new DumpLoader(connection).ReplaceAsync(dump, CancellationToken.None);
    }

    private static async Task<MySqlConnection> OpenAsync(string database)
    {
        var connection = new MySqlConnection($"{database};AllowUserVariables=true");
        await connection.OpenAsync();
        return connection;
    }

    private static async Task<List<string>> ReadRowsAsync(Scenario scenario) =>
        [.. await DatabaseImage.ReadRowsAsync(scenario.MainDatabase), .. await DatabaseImage.ReadRowsAsync(scenario.AdminDatabase)];

    /// <summary>Omits the default collation of the database, which <c>migrate</c> sets after a restore.</summary>
    private static async Task<List<string>> ReadSchemasAsync(Scenario scenario) =>
        [
            .. (await DatabaseImage.ReadSchemaAsync(scenario.MainDatabase))
                .Concat(await DatabaseImage.ReadSchemaAsync(scenario.AdminDatabase))
                .Where(line => line.Contains(' ', StringComparison.Ordinal)),
        ];
}
