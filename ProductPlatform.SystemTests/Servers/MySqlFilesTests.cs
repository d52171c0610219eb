using Microsoft.Extensions.Logging.Abstractions;
using ProductPlatform.Hosting.MySql;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Servers;

public sealed class MySqlFilesTests
{
    // MariaDB and MySQL delete all files that start with #sql in their temporary directory when they start.
    [Fact]
    public async Task The_first_start_does_not_delete_temporary_tables_of_other_servers()
    {
        var directory = Directory.CreateTempSubdirectory("productplatform with a space-").FullName;
        var table = Path.Combine(Path.GetTempPath(), $"#sql-temptable-{Guid.NewGuid():N}.MAI");
        await File.WriteAllBytesAsync(table, []);
        try
        {
            var files = new MySqlFiles(Requires.NativeServers().MySql, directory);

            await files.PrepareAsync("password", [], NullLogger.Instance, CancellationToken.None);

            Assert.True(Directory.Exists(Path.Combine(directory, "data", "mysql")));
            Assert.True(File.Exists(table));
        }
        finally
        {
            File.Delete(table);
            Directory.Delete(directory, recursive: true);
        }
    }
}
