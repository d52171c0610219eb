using Microsoft.Extensions.Configuration.UserSecrets;

namespace ProductPlatform.AppHost.Storage;

/// <summary>The temporary data directory and user secrets of an AppHost that a test runs.</summary>
internal sealed class TestData : IDisposable
{
    private TestData() { }

    public string Folder { get; } = Directory.CreateTempSubdirectory("productplatform-test-").FullName;

    public string[] Arguments =>
        [$"--DataDirectory={Folder}", $"--ASPIRE_USER_SECRETS_ID={SecretsId}", "--Volumes=", "--AppHost:KeepEnvironment=true"];

    private string SecretsId => Path.GetFileName(Folder);

    /// <summary>
    /// Returns null outside a test, and if the test passes its own data directory. One from the environment or the user secrets doesn't
    /// count, because it is the developer's.
    /// </summary>
    public static TestData? CreateIfNeeded(string[] args)
    {
        var isTest = AppDomain.CurrentDomain.GetAssemblies().Any(assembly => assembly.GetName().Name == "Aspire.Hosting.Testing");
        return isTest && string.IsNullOrEmpty(new ConfigurationBuilder().AddCommandLine(args).Build()["DataDirectory"]) ? new() : null;
    }

    /// <summary>Deletes the folder and the secrets. Call it after the servers have stopped.</summary>
    public void Dispose()
    {
        string[] folders = [Path.GetDirectoryName(PathHelper.GetSecretsPathFromSecretsId(SecretsId))!, Folder];
        foreach (var folder in folders.Where(Directory.Exists))
            Directory.Delete(folder, recursive: true);
    }
}
