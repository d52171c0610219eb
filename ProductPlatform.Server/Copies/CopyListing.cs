namespace ProductPlatform.Server.Copies;

/// <summary>The copies of a repository, for <c>copies list</c> and <c>restore --from</c>.</summary>
/// <param name="Keys">The keys that have opened it.</param>
internal sealed record CopyListing(CopyKeys Keys, List<Copy> Copies)
{
    /// <summary>Uses the stored keys of this repository. It asks if there are none, or if they no longer work.</summary>
    public static async Task<CopyListing> ReadAsync(RepositoryAddress address, CancellationToken cancellationToken)
    {
        var stored = CopySettings.FindKeys(address);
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

    private static async Task<CopyListing> ReadAsync(RepositoryAddress address, CopyKeys? stored, CancellationToken cancellationToken)
    {
        var access = await CopyKeys.AskAccessAsync(address, stored?.Access, cancellationToken);
        var password = CopyKeys.FindGivenPassword() ?? stored?.Password ?? await CopyKeys.AskPasswordAsync(cancellationToken);
        var keys = new CopyKeys(address.Text, password, access);
        await CopyRepository.InstallProgramsAsync(address, cancellationToken);
        Progress.End();
        return new(keys, await new CopyRepository(keys).ListAsync(cancellationToken));
    }
}
