namespace ProductPlatform.AppHost.Storage;

/// <summary>Checks that the native servers will find the data of a folder, because they would otherwise create empty data.</summary>
internal static class NativeData
{
    /// <param name="databaseFolder">The subfolder of the installed database server. MySQL and MariaDB have different ones.</param>
    /// <param name="program">The path of that server, for the message.</param>
    /// <exception cref="DistributedApplicationException">The data is missing or needs another server. The message says what to do.</exception>
    public static void Check(Installation installation, string databaseFolder, string program)
    {
        var missing = (installation.Folders ?? [])
            .Select(name => Path.Combine(installation.Folder, name))
            .FirstOrDefault(path => !Directory.Exists(path));
        if (missing is not null)
        {
            throw new DistributedApplicationException(
                $"The data of a server is missing: {missing}. Restore this folder. If it is lost, create an empty one with this name."
            );
        }

        var stored = installation.Folders ?? Installation.FindDatabaseFolders(installation.Folder);
        if (stored.Length > 0 && !stored.Contains(databaseFolder))
        {
            throw new DistributedApplicationException(
                $"{program} can't open the databases in {Path.Combine(installation.Folder, stored[0])}, because MySQL and MariaDB have different files. "
                    + "Install the other server, or set SERVER_PROGRAMS to the folders with its programs."
            );
        }
    }
}
