namespace ProductPlatform.Fixtures.Hosts;

/// <summary>Gives the services of each test platform a temporary folder for their pictures.</summary>
internal static class PictureFolder
{
    internal const string Setting = "Pictures:Folder";

    private static readonly Lazy<DirectoryInfo> Root = new(CreateRoot);

    /// <summary>Returns the folder of the services that use the virtual host of this broker address.</summary>
    internal static string For(string broker)
    {
        var virtualHost = Uri.TryCreate(broker, UriKind.Absolute, out var address) ? address.AbsolutePath : "";
        return Root.Value.CreateSubdirectory($"of{Uri.EscapeDataString(virtualHost.Trim('/'))}").FullName;
    }

    /// <summary>Returns the environment variables of a service with its folder, unless they name one.</summary>
    internal static Dictionary<string, string?> AddTo(IEnumerable<KeyValuePair<string, string?>> environment)
    {
        var variables = environment.ToDictionary();
        variables.TryAdd("Pictures__Folder", For(variables.GetValueOrDefault("ConnectionStrings__messaging") ?? ""));
        return variables;
    }

    private static DirectoryInfo CreateRoot()
    {
        var root = Directory.CreateTempSubdirectory("pictures-");
        AppDomain.CurrentDomain.ProcessExit += (_, _) => root.Delete(recursive: true);
        return root;
    }
}
