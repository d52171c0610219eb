namespace ProductPlatform.Server.OffSite;

/// <summary>The off-site backups of a repository, for <c>copies list</c> and <c>restore --from</c>.</summary>
/// <param name="Keys">The keys that have opened it.</param>
internal sealed record OffSiteListing(OffSiteKeys Keys, List<OffSiteBackup> Copies)
{
    /// <summary>Uses the stored keys of this repository. It asks if there are none, or if they no longer work.</summary>
    public static async Task<OffSiteListing> ReadAsync(RepositoryAddress address, CancellationToken cancellationToken)
    {
        var stored = OffSiteSettings.FindKeys(address);
        try
        {
            return await ReadAsync(address, stored, cancellationToken);
        }
        catch (ResticException exception) when (exception.Cause == ResticCause.Denied && stored is { Access.Count: > 0 })
        {
            Console.WriteLine($"  The stored key doesn't work. {exception.Message}");
            return await ReadAsync(address, stored.WithoutSignIn(), cancellationToken);
        }
    }

    private static async Task<OffSiteListing> ReadAsync(RepositoryAddress address, OffSiteKeys? stored, CancellationToken cancellationToken)
    {
        var access = await OffSiteKeys.AskAccessAsync(address, stored?.Access, cancellationToken);
        var password = OffSiteKeys.FindGivenPassword() ?? stored?.Password ?? await OffSiteKeys.AskPasswordAsync(cancellationToken);
        var keys = new OffSiteKeys(address.Text, password, access);
        await OffSiteRepository.InstallProgramsAsync(address, cancellationToken);
        Progress.End();
        return new(keys, await new OffSiteRepository(keys).ListAsync(cancellationToken));
    }
}
