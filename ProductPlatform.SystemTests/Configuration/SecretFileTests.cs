using CliWrap;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Hosting;
using ProductPlatform.ServiceDefaults;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Configuration;

/// <summary>Tests settings from files, the form of secrets in Compose, Docker and Kubernetes.</summary>
public sealed class SecretFileTests : IDisposable
{
    // File times have a resolution of a few milliseconds. Without different times, a change would not be noticed.
    private static readonly DateTime Yesterday = DateTime.UtcNow.AddDays(-1);
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("secrets-");

    public void Dispose() => _directory.Delete(recursive: true);

    [Fact]
    public async Task A_file_has_the_same_effect_as_an_environment_variable()
    {
        await File.WriteAllTextAsync(Path.Combine(_directory.FullName, "ConnectionStrings__maindb"), "Server=mysql;Password=secret\n");

        Assert.Equal("Server=mysql;Password=secret", Configured(_directory.FullName).GetConnectionString("maindb"));
    }

    [Fact]
    public async Task A_changed_file_is_read_again()
    {
        var file = Path.Combine(_directory.FullName, "ConnectionStrings__maindb");
        await WriteAsync("", "old");
        File.SetLastWriteTimeUtc(file, Yesterday);
        var configuration = Configured(_directory.FullName);
        Assert.Equal("old", configuration.GetConnectionString("maindb"));

        await File.WriteAllTextAsync($"{file}.new", "new");
        File.Move($"{file}.new", file, overwrite: true);

        await WaitForNewValueAsync(configuration);
    }

    /// <summary>In Kubernetes, the files are links into a folder that is also a link. An update replaces the folder's link.</summary>
    [Fact]
    public async Task Secrets_that_Kubernetes_replaces_are_read_again()
    {
        Requires.Linux("the symbolic links of Kubernetes");
        await WriteAsync("..1", "old");
        File.SetLastWriteTimeUtc(Path.Combine(_directory.FullName, "..1", "ConnectionStrings__maindb"), Yesterday);
        File.CreateSymbolicLink(Path.Combine(_directory.FullName, "..data"), "..1");
        File.CreateSymbolicLink(Path.Combine(_directory.FullName, "ConnectionStrings__maindb"), "..data/ConnectionStrings__maindb");
        var configuration = Configured(_directory.FullName);
        Assert.Equal("old", configuration.GetConnectionString("maindb"));

        await WriteAsync("..2", "new");
        File.CreateSymbolicLink(Path.Combine(_directory.FullName, "..data_tmp"), "..2");
        await Cli.Wrap("mv")
            .WithArguments(["-T", Path.Combine(_directory.FullName, "..data_tmp"), Path.Combine(_directory.FullName, "..data")])
            .ExecuteAsync();

        await WaitForNewValueAsync(configuration);
    }

    [Fact]
    public void Secret_files_are_optional() =>
        Assert.Null(Configured(Path.Combine(_directory.FullName, "missing")).GetConnectionString("maindb"));

    private static Task WaitForNewValueAsync(ConfigurationManager configuration) =>
        Eventually.IsTrueAsync(() => Task.FromResult(configuration.GetConnectionString("maindb") == "new"), "the new secret is read");

    private async Task WriteAsync(string folder, string secret)
    {
        var path = Directory.CreateDirectory(Path.Combine(_directory.FullName, folder)).FullName;
        await File.WriteAllTextAsync(Path.Combine(path, "ConnectionStrings__maindb"), secret);
    }

    private static ConfigurationManager Configured(string directory)
    {
        var builder = new HostApplicationBuilder(new HostApplicationBuilderSettings { DisableDefaults = true });
        builder.Configuration["Secrets:Directory"] = directory;
        builder.AddServiceDefaults("test");
        return builder.Configuration;
    }
}
