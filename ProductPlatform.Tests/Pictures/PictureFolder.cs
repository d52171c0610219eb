using System.Runtime.CompilerServices;

namespace ProductPlatform.Tests.Pictures;

/// <summary>Lets the services of all tests store pictures in a temporary folder.</summary>
internal static class PictureFolder
{
    /// <summary>
    /// Child processes inherit this variable. Remove it for the backup script and for <c>./run</c>, which would otherwise copy the pictures
    /// of concurrent tests, and find pictures that a restore or an upgrade has lost.
    /// </summary>
    internal const string Variable = "Pictures__Folder";

    internal static string Location => Environment.GetEnvironmentVariable(Variable)!;

    [ModuleInitializer]
    internal static void Set()
    {
        if (Environment.GetEnvironmentVariable(Variable) is not null)
            return;

        var folder = Directory.CreateTempSubdirectory("pictures-");
        Environment.SetEnvironmentVariable(Variable, folder.FullName);
        AppDomain.CurrentDomain.ProcessExit += (_, _) => folder.Delete(recursive: true);
    }
}
