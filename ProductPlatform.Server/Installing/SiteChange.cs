using ProductPlatform.Server.Platform;
using ProductPlatform.Server.Servers;

namespace ProductPlatform.Server.Installing;

/// <summary>Protects a public shop while <c>install</c> gives it other names or options. A failure leaves the shop as it was.</summary>
/// <param name="published">The site as visitors reach it.</param>
internal sealed class SiteChange(Site published, Site next)
{
    /// <summary>Returns null if no shop is public yet.</summary>
    public static async Task<Site?> FindPublishedAsync(CancellationToken cancellationToken) =>
        Release.Current is not null
        && Site.Find() is { } site
        && (site.WebServer != WebServer.Caddy || await Installer.IsPublishedAsync(site, cancellationToken))
            ? site
            : null;

    /// <summary>Gets the certificates of the new names, and then makes the change.</summary>
    /// <param name="changeAsync">Saves the site, and configures the services and the web server for it.</param>
    public async Task<T> RunAsync<T>(Func<Task<T>> changeAsync, CancellationToken cancellationToken)
    {
        var saved = Files.ToJson(published);
        // The return after a failure restarts the services with these settings.
        if (Files.ToJson(next) != saved)
            await SettingsCheck.RequireValidAsync(InstalledPlatform.Open(), cancellationToken);

        try
        {
            await GetCertificatesAsync(cancellationToken);
            return await changeAsync();
        }
        catch (Exception exception) when (Files.ToJson(next) != saved)
        {
            // Catch everything, also Ctrl-C: a shop between two names has no working address.
            Progress.End();
            await Console.Error.WriteLineAsync(
                cancellationToken.IsCancellationRequested ? "The command was interrupted." : exception.Message,
                CancellationToken.None
            );
            await UndoAsync(isSaved: Files.ToJson(Site.Find()) != saved);
            throw new OperationException($"The change has failed. The shop is still at {published.Shop}, with all data.", exception);
        }
    }

    /// <summary>Until they have certificates, the new names only lead to the published ones.</summary>
    private async Task GetCertificatesAsync(CancellationToken cancellationToken)
    {
        var names = next.Hosts.Except(published.Hosts).ToList();
        if (names is [] || (published.WebServer, next.WebServer) is not (WebServer.Caddy, WebServer.Caddy))
            return;

        Progress.Step($"Getting certificates for {string.Join(" and ", names)}, while {published.Host} keeps serving");
        var interim = next with
        {
            Host = published.Host,
            AdminHost = published.AdminHost,
            ShopAliases = [.. published.ShopAliases.Append(next.Host).Except([next.AdminHost, .. published.Hosts])],
            AdminAliases = [.. published.AdminAliases.Append(next.AdminHost).Except([next.Host, .. published.Hosts])],
        };
        await Caddy.RedirectAsync(interim, isPermanent: false, cancellationToken);
        await CaddyCertificates.WaitAsync(next.Email, names, cancellationToken);
    }

    /// <param name="isSaved">Whether the change has got further than to the certificates.</param>
    private async Task UndoAsync(bool isSaved)
    {
        var none = CancellationToken.None;
        if (!isSaved)
        {
            if (published.WebServer == WebServer.Caddy)
                await Caddy.RedirectAsync(published, isPermanent: true, none);
            return;
        }

        Progress.Step($"Returning to {published.Host} and its options");
        var changed = InstalledPlatform.Open();
        var platform = changed with { Site = published, Settings = InitialSettings.Apply(changed.Settings, published, earlier: next) };
        platform.Site.Save();
        platform.Settings.Save();
        var known = await platform.FindFailuresAsync(none);
        await Units.WriteAsync(platform, none);
        await (published.WebServer == WebServer.Caddy ? Caddy.PublishAsync(published, none) : Caddy.WithdrawAsync(none));
        await platform.RestartAsync(known, none);
        WorkingSettings.Save(platform.Settings);
    }
}
