namespace ProductPlatform.ReleaseCapture;

/// <summary>Writes the folder of a release. Start it with <c>eng/capture-release</c>.</summary>
internal static class Program
{
    /// <param name="args">The built checkout of the release, the backup from which its shop starts, and the new folder.</param>
    private static async Task Main(string[] args)
    {
        var (checkout, start, folder) = (args[0], args[1], new ReleaseFolder(args[2]));
        Directory.CreateDirectory(folder.Path);
        await using var platform = new ReleasedPlatform(checkout);

        Console.WriteLine("Starting in Development");
        await platform.StartAsync("Development");
        await platform.StopAsync();
        var development = DataFolderImage.Read(platform.DataRoot);
        Directory.Delete(platform.DataRoot, recursive: true);

        Console.WriteLine($"Starting in Production with {start}");
        await platform.RestoreAsync(start);
        await platform.StartAsync("Production");
        using var capture = new ShopCapture(platform, folder);
        await capture.RunAsync();
        await platform.StopAsync();
        folder.Write(ReleaseFolder.DataFoldersFile, new DataFolders(development, DataFolderImage.Read(platform.DataRoot)));
        ServerSettings.AddToBackup(checkout, folder.Backup);
    }
}
