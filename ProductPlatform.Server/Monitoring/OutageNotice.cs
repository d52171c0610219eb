using ProductPlatform.Server.Platform;
using ProductPlatform.Server.Servers;

namespace ProductPlatform.Server.Monitoring;

/// <summary>The first line of the error of a command that leaves the shop or the dashboard offline.</summary>
internal static class OutageNotice
{
    /// <summary>Returns null if both work, or the platform isn't installed.</summary>
    public static async Task<string?> FindAsync()
    {
        if (Release.Current is null || Site.Find() is not { } site)
            return null;

        // The settings can be what is wrong, and the status of a response needs none of them.
        using var health = new Health(site, new SettingsFile(""));
        var failures = await health.FindFailuresAsync([Service.MainApi, Service.AdminApi], CancellationToken.None);
        var offline = failures.Where(failure => failure.IsOutage).Select(failure => failure.Service).ToList();
        var lacksWebServer = site.WebServer == WebServer.Caddy && !await Systemd.IsActiveAsync(Caddy.Unit, CancellationToken.None);
        if (lacksWebServer || offline.Contains(Service.MainApi))
            return "The shop is offline.";
        return offline is [] ? null : "The dashboard is offline. The shop still answers.";
    }
}
