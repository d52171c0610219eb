namespace ProductPlatform.Server.Machine;

/// <summary>Installs packages of the distribution. No step of dpkg is canceled, because that would leave packages half installed.</summary>
internal static class Packages
{
    private static readonly TimeSpan LockTimeout = TimeSpan.FromMinutes(10);

    /// <summary>It never removes a package, such as the MySQL of another site, and keeps existing configuration files.</summary>
    private static readonly string[] Install =
    [
        "install",
        "--yes",
        "--quiet",
        "--no-remove",
        "--no-install-recommends",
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

        Progress.Step($"Installing the packages {string.Join(", ", missing)}");
        // This failure only matters if the installation fails too, because it can belong to another repository.
        var updateFailure = await RunAsync(Tool.Create("apt-get", "update", "--quiet"), cancellationToken, isCancelable: true);
        await CompleteAsync(cancellationToken);
        if (await RunAsync(Tool.Create("apt-get", [.. Install, .. missing]), cancellationToken) is { } failure)
            throw new OperationException($"{updateFailure}\n{failure}".TrimStart());
    }

    public static async Task<bool> AreCompleteAsync(CancellationToken cancellationToken) =>
        await Tool.Create("dpkg", "--audit").TryRunAsync(cancellationToken) == "";

    /// <summary>Tries to complete the packages that an interruption or a failed start has left half installed.</summary>
    public static async Task CompleteAsync(CancellationToken cancellationToken)
    {
        await RunAsync(Tool.Create("dpkg", "--configure", "--pending", "--force-confold"), cancellationToken);
        if (await AreCompleteAsync(cancellationToken))
            return;

        var halfUnpacked = await ListHalfUnpackedAsync(cancellationToken);
        await RunAsync(Tool.Create("apt-get", [.. Install, "--fix-broken", "--reinstall", .. halfUnpacked]), cancellationToken);
    }

    /// <summary>Returns the packages that dpkg was unpacking when it stopped. apt repairs them only if it gets their names.</summary>
    private static async Task<IEnumerable<string>> ListHalfUnpackedAsync(CancellationToken cancellationToken)
    {
        const string broken = "install reinstreq ";
        const string format = "${db:Status-Want} ${db:Status-Eflag} ${binary:Package}\\n";
        var packages = await Tool.Create("dpkg-query", "--show", $"--showformat={format}").TryRunAsync(cancellationToken) ?? "";
        return packages.Split('\n').Where(line => line.StartsWith(broken, StringComparison.Ordinal)).Select(line => line[broken.Length..]);
    }

    /// <summary>Runs apt or dpkg as soon as it gets its lock. A new server often installs updates at its first start.</summary>
    /// <returns>The failure; null if there is none.</returns>
    private static async Task<string?> RunAsync(Command command, CancellationToken cancellationToken, bool isCancelable = false)
    {
        string? failure = null;
        var attempts = 0;
        await Waiting.UntilSolvedAsync(FindLockAsync, LockTimeout, cancellationToken);
        cancellationToken.ThrowIfCancellationRequested();
        return failure;

        async Task<string?> FindLockAsync()
        {
            if (attempts++ == 1)
                Console.WriteLine("  Waiting for another apt or dpkg, such as the automatic updates of a new server");
            try
            {
                await command.RunAsync(isCancelable ? cancellationToken : CancellationToken.None);
                return failure = null;
            }
            catch (OperationException exception)
            {
                failure = exception.Message;
                return IsLock(failure) ? failure : null;
            }
        }
    }

    private static bool IsLock(string failure) =>
        failure.Contains("Could not get lock", StringComparison.Ordinal)
        || failure.Contains("locked by another process", StringComparison.Ordinal);
}
