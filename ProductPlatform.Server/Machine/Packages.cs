namespace ProductPlatform.Server.Machine;

/// <summary>Installs packages of the distribution.</summary>
internal static class Packages
{
    /// <summary>
    /// A new server often installs updates at its first start, so apt waits for their lock. It never removes a package, such as the MySQL
    /// of another site, and keeps existing configuration files.
    /// </summary>
    private static readonly string[] Install =
    [
        "install",
        "--yes",
        "--quiet",
        "--no-remove",
        "--no-install-recommends",
        "--option=DPkg::Lock::Timeout=600",
        "--option=DPkg::Options::=--force-confold",
    ];

    public static async Task<bool> IsInstalledAsync(string package, CancellationToken cancellationToken) =>
        await Tool.Create("dpkg-query", "--show", "--showformat=${db:Status-Status}", package).TryRunAsync(cancellationToken)
        == "installed";

    public static async Task InstallAsync(IEnumerable<string> packages, CancellationToken cancellationToken)
    {
        var missing = await packages
            .ToAsyncEnumerable()
            .Where(async (package, token) => !await IsInstalledAsync(package, token))
            .ToListAsync(cancellationToken);
        if (missing.Count == 0)
            return;

        Console.WriteLine($"Installing the packages {string.Join(", ", missing)}");
        var updateFailure = await UpdateAsync(cancellationToken);

        // These steps aren't canceled, because a killed dpkg leaves packages half installed. The first two repair that.
        await Tool.Create("dpkg", "--configure", "--pending", "--force-confold").TryRunAsync(CancellationToken.None);
        if (await Tool.Create("dpkg", "--audit").TryRunAsync(cancellationToken) is not "")
            await Tool.Create("apt-get", [.. Install, "--fix-broken"]).TryRunAsync(CancellationToken.None);
        try
        {
            await Tool.Create("apt-get", [.. Install, .. missing]).RunAsync(CancellationToken.None);
        }
        catch (OperationException exception) when (updateFailure is not null)
        {
            throw new OperationException($"{updateFailure}\n{exception.Message}", exception);
        }
        finally
        {
            cancellationToken.ThrowIfCancellationRequested();
        }
    }

    /// <summary>Updates the lists of packages. apt itself doesn't wait for their lock.</summary>
    /// <returns>The failure. It only matters if the installation fails too, because it can belong to another repository.</returns>
    private static async Task<string?> UpdateAsync(CancellationToken cancellationToken)
    {
        string? failure = null;
        var attempts = 0;
        await Waiting.UntilSolvedAsync(FindLockAsync, TimeSpan.FromMinutes(10), cancellationToken);
        return failure;

        async Task<string?> FindLockAsync()
        {
            if (attempts++ == 1)
                Console.WriteLine("Waiting for another apt, such as the automatic updates of a new server");
            try
            {
                await Tool.Create("apt-get", "update", "--quiet").RunAsync(cancellationToken);
                return failure = null;
            }
            catch (OperationException exception)
            {
                failure = exception.Message;
                return failure.Contains("Could not get lock", StringComparison.Ordinal) ? failure : null;
            }
        }
    }
}
