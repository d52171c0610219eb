using ProductPlatform.Server.Backups;
using ProductPlatform.Server.OffSite;
using ProductPlatform.Server.Platform;
using ProductPlatform.Server.Servers;

namespace ProductPlatform.Server.Operating;

/// <summary>The command <c>confirm-live</c>. Its copy tells the other servers that they are replaced.</summary>
internal static class LiveConfirmation
{
    public static async Task RunAsync(bool skipsDns, CancellationToken cancellationToken)
    {
        var platform = InstalledPlatform.OpenRunning();
        var settings = OffSiteSettings.Find();
        if (settings is { WaitsFor: { } host } && host != platform.Site.Host)
            throw new OperationException($"This server has a trial of {host} under another name, so it can't be the live shop.");

        var series = OffSiteSeries.Open(platform.Site.Host);
        var copies = await ListAsync(settings, cancellationToken);
        var succession = new Succession(copies);
        var successor = LiveShop.ReadSuccessor() ?? succession.FindSuccessor(series);
        if (successor is null && settings?.WaitsFor is null && series is not { Continues: not null, LiveSince: null })
        {
            Console.WriteLine("This server is the live shop already.");
            return;
        }

        // On the wrong server, the command would silence the one that visitors reach.
        if (!skipsDns && await DnsCheck.FindProblemAsync(platform.Site.Host, platform.Site, cancellationToken) is { } problem)
            throw new OperationException($"Nothing was changed, because visitors don't seem to reach this server. {problem}");

        Progress.Step("Turning on webhooks and weekly mails");
        await platform.RunAsync(Service.AdminWorker, ["resume-sending"], cancellationToken);
        var others = succession.FindFamily(series).Union(series.Overruled).Append(successor?.Series).OfType<string>();
        var latestStart = copies.Select(copy => copy.LiveSince).Append(successor?.Since).Max();
        LiveShop.Claim(series with { Overruled = [.. others.Distinct().Except([series.Name])] }, latestStart);
        if (settings is not null)
            (settings with { WaitsFor = null }).Save();
        LiveShop.EndHold();
        Console.WriteLine("  This server is the live shop. It doesn't get the changes that were made on another one.");
        if (settings is null)
        {
            Progress.End();
            Console.WriteLine("Turn off the other server. It can't learn of this change, because this server makes no copies.");
            return;
        }

        Progress.Step("Making a backup and a copy, from which the other server learns it");
        var backup = await ServerBackup.CreateIfWholeAsync(platform, cancellationToken);
        await OffSiteUpload.RunAsync(platform, backup, prunes: false, cancellationToken);
        Progress.End();
        Console.WriteLine("Turn off the other server.");
    }

    /// <summary>A repository that fails must not keep the live shop silent. The copy reports it afterward.</summary>
    private static async Task<List<OffSiteBackup>> ListAsync(OffSiteSettings? settings, CancellationToken cancellationToken)
    {
        try
        {
            return settings is null ? [] : await new OffSiteRepository(settings.Keys).ListAsync(cancellationToken);
        }
        catch (ResticException)
        {
            return [];
        }
    }
}
