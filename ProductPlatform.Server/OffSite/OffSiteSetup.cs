using ProductPlatform.Processes.CommandLine;
using ProductPlatform.Server.Backups;
using ProductPlatform.Server.Platform;

namespace ProductPlatform.Server.OffSite;

/// <summary>The command <c>copies set</c>. The previous repository stays in use until the new one has an off-site backup.</summary>
internal static class OffSiteSetup
{
    /// <summary>Stores a generated password until it is shown, so that an interruption doesn't lose it.</summary>
    private const string UnseenFile = $"{Paths.Configuration}/copies-unfinished.json";

    public static async Task RunAsync(RepositoryAddress address, CancellationToken cancellationToken)
    {
        var platform = InstalledPlatform.OpenRunning();
        if (address.Kind == RepositoryKind.Folder && !Directory.Exists(Path.GetDirectoryName(address.Text)))
            throw new OperationException($"{Path.GetDirectoryName(address.Text)} doesn't exist. Mount the disk for the copies first.");

        if (LiveShop.IsReplaced)
            throw new OperationException(LiveShop.Refusal);

        var access = await OffSiteKeys.AskAccessAsync(
            address,
            OffSiteSettings.FindKeys(address)?.WithoutSignIn().Access,
            cancellationToken
        );
        await OffSiteRepository.InstallProgramsAsync(address, cancellationToken);
        var keys = await OpenOrCreateAsync(address, access, cancellationToken);
        var repository = new OffSiteRepository(keys);
        var series = await LiveShop.OpenSeriesAsync(repository, platform.Site, cancellationToken)
            ?? throw new OperationException(LiveShop.Refusal);
        Progress.Step("Writing and deleting a test copy");
        await repository.ProveDeletionAsync(cancellationToken);

        Progress.Step("Making a backup");
        var backup = await ServerBackup.CreateIfWholeAsync(platform, cancellationToken);
        Progress.Step("Copying it");
        await repository.AddAsync(backup, series, cancellationToken);
        Progress.Step("Reading the copy back");
        await repository.ReadBackAsync(series, cancellationToken);
        Progress.Step("Deleting the data of the test copy");
        await repository.DeleteUnusedAsync(cancellationToken);
        var hasOthers = (await repository.ListAsync(cancellationToken)).Exists(copy => copy.Series != series.Name);
        Progress.End();

        var former = OffSiteSettings.Find()?.Keys;
        var settings = await OffSiteSettings.CreateAsync(keys, backup, cancellationToken);
        settings.Save();
        var status = former?.Repository == keys.Repository ? OffSiteStatus.Read() : new();
        (status with { LastCopy = backup.Time, LastCheck = status.LastCheck ?? backup.Time, Problem = null }).Save();

        Console.WriteLine("The first copy is complete. From now on, each nightly backup is copied.");
        if (backup.ReadContent()?.ListLost() is [_, ..] lost)
            Console.WriteLine($"Warning: it lacks photos, because this server does: {lost.Count}. Run: {platform.RepairCommand}");
        if (settings.IsOnSameDisk)
            Console.WriteLine("Warning: this folder is on the disk of the backups, so it would be lost with them.");
        if (former is not null && former.Password != keys.Password)
            Console.WriteLine($"The copies in {former.Repository} still need their own password. Keep that one too.");
        if (hasOthers)
            Console.WriteLine("The repository also has copies of other servers, which this one never deletes.");
        PrintWhatToKeep(keys, platform.Version, showsPassword: FindUnseenPassword(address) == keys.Password);
        SetUnseenPassword(address, password: null);
    }

    /// <summary>
    /// Gives a new, empty shop its own series, so that it doesn't delete the off-site backups of a shop that was on this server.
    /// </summary>
    public static void BeginNewShop()
    {
        OffSiteSeries.Forget();
        LiveShop.EndHold();
        new OffSiteStatus().Save();
        // These are the keys of a restore that didn't happen. Others stay, because they can be the only way to the off-site backups of that shop.
        if (OffSiteSettings.Find() is { WaitsFor: not null })
            OffSiteSettings.Delete();
    }

    /// <summary>No copy has the programs that restore it.</summary>
    public static string DescribePrograms(string version) =>
        $"ProductPlatform {version} or later. Keep its archive, or the address of its source, away from the server";

    private static async Task<OffSiteKeys> OpenOrCreateAsync(
        RepositoryAddress address,
        Dictionary<string, string> access,
        CancellationToken cancellationToken
    )
    {
        Progress.Step($"Opening {address.Text}");
        var given = OffSiteKeys.FindGivenPassword();
        var stored = OffSiteSettings.FindKeys(address)?.Password;
        var keys = new OffSiteKeys(address.Text, given ?? stored ?? FindUnseenPassword(address) ?? OffSiteKeys.CreatePassword(), access);
        try
        {
            if (await new OffSiteRepository(keys).ExistsAsync(cancellationToken))
                return keys;
        }
        catch (ResticException exception) when (exception.Cause == ResticCause.WrongPassword && given is null)
        {
            Console.WriteLine("  This place already has a repository.");
            keys = keys with { Password = await OffSiteKeys.AskPasswordAsync(cancellationToken) };
            await new OffSiteRepository(keys).ListAsync(cancellationToken);
            return keys;
        }

        Progress.Step("Creating the repository");
        if (given is null && stored is null)
            SetUnseenPassword(address, keys.Password);
        await new OffSiteRepository(keys).CreateAsync(cancellationToken);
        return keys;
    }

    private static Dictionary<string, string> ReadUnseen() => Files.ReadJson<Dictionary<string, string>>(UnseenFile) ?? [];

    private static string? FindUnseenPassword(RepositoryAddress address) => ReadUnseen().GetValueOrDefault(address.Text);

    private static void SetUnseenPassword(RepositoryAddress address, string? password)
    {
        var unseen = ReadUnseen();
        if (password is null)
            unseen.Remove(address.Text);
        else
            unseen[address.Text] = password;
        if (unseen.Count == 0)
            Files.Delete(UnseenFile);
        else
            AtomicFile.WritePrivate(UnseenFile, Files.ToJson(unseen));
    }

    private static void PrintWhatToKeep(OffSiteKeys keys, string version, bool showsPassword)
    {
        var access = keys.Address.Kind switch
        {
            RepositoryKind.Bucket => "the access key and its secret key, or your account at the provider",
            RepositoryKind.Sftp => "the password or the SSH key of the SFTP account",
            _ => "what you need to mount this folder",
        };
        var region = keys.Access.GetValueOrDefault(OffSiteKeys.RegionVariable);
        var sudo = region is null ? "sudo" : $"sudo {OffSiteKeys.RegionVariable}={PrintedCommands.Quote(region)}";
        Console.WriteLine(
            $"""

            Keep this away from the server, for example in a password manager. You need the password to read the copies.

              Repository  {keys.Repository}
              Password    {(showsPassword ? $"{keys.Password} (it isn't shown again)" : "the one that you already have")}
              Access      {access}
              Programs    {DescribePrograms(version)}
              Restore     in an archive:  {sudo} ./productplatform restore --from {PrintedCommands.Quote(keys.Repository)}
                          in a clone:     {sudo} deploy/install restore --from {PrintedCommands.Quote(keys.Repository)}
            """
        );
    }
}
