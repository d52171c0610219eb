namespace ProductPlatform.SystemTests.OneServer;

/// <summary>Follows the manual's commands for a clone, on a server with a firewall where the shop already runs.</summary>
internal static class SourceSteps
{
    private const string Install = $"cd ~/productplatform && deploy/install {TestNetwork.ShopHost} --email {TestNetwork.Email}";
    private const string FindPrograms = "systemctl status productplatform-main-api | grep --only-matching --max-count=1 'versions/[^/]*'";

    public static async Task BuildAndInstallAsync(TestHost host, PublicShop shop)
    {
        await OpenFirewallAsync(host);
        await host.RunAsync("apt-get install --yes --no-install-recommends ca-certificates curl git '^libicu[0-9]+$' >/dev/null");
        await host.RunAsync("cd && git clone --quiet /shared/source.git productplatform");
        Assert.Contains("The build needs the .NET 11 SDK", await host.FailAsync(Install), StringComparison.Ordinal);

        // The network has no internet access. These folders have what dotnet-install.sh and NuGet would download.
        await host.RunAsync(
            """
            cp --recursive --dereference /downloads/sdk ~/.dotnet
            ~/.dotnet/dotnet nuget remove source nuget.org && ~/.dotnet/dotnet nuget add source /downloads/packages
            """
        );
        var programsOfArchive = await host.RunAsync(FindPrograms);
        var installing = host.RunAsync(Install);
        await shop.BrowseAsync(until: installing);
        await installing;

        var commit = await host.RunAsync("git -C ~/productplatform rev-parse --short=7 HEAD");
        await host.RunAsync($"productplatform status | grep 'Version .*{commit}'");
        Assert.NotEqual(programsOfArchive, await host.RunAsync(FindPrograms));
        await shop.AddProductAsync();
        await shop.AssertWholeAsync(host);
        Assert.Equal(0, host.Memory.Kills);
    }

    /// <summary>Runs the command that the refusal prints.</summary>
    private static async Task OpenFirewallAsync(TestHost host)
    {
        // 'ufw status verbose' runs sysctl, which every standard installation of Debian has.
        await host.InstallPackagesAsync("ufw procps");
        await host.RunAsync("ufw --force enable");

        var refusal = await host.FailAsync($"productplatform install {TestNetwork.ShopHost} --email {TestNetwork.Email}");

        await host.RunAsync(refusal.Split("Open them: sudo ")[1].Split('\n')[0]);
    }
}
