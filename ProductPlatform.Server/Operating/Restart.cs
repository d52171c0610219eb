using ProductPlatform.Server.Monitoring;
using ProductPlatform.Server.Platform;
using ProductPlatform.Server.Recovery;

namespace ProductPlatform.Server.Operating;

/// <summary>The command <c>restart</c>, which applies the settings.</summary>
internal static class Restart
{
    /// <summary>The shop is last, so that a setting that stops another service leaves it running.</summary>
    private static readonly Service[] Order = [Service.AdminWorker, Service.MainWorker, Service.AdminApi, Service.MainApi];

    public static async Task RunAsync(CancellationToken cancellationToken)
    {
        UnfinishedRestore.Refuse();
        var platform = InstalledPlatform.Open();
        if (File.Exists(Paths.UpgradeMarker))
        {
            throw new OperationException(
                $"An upgrade or a rollback was interrupted. Repeat it, or keep version {platform.Release.Version}: sudo productplatform repair"
            );
        }

        var verdict = await SettingsCheck.RequireValidAsync(platform, cancellationToken);
        await DatabaseCheck.RequireWorkingAsync(platform.Settings, cancellationToken);
        if (WorkingSettings.DifferFrom(platform.Settings, "Smtp__"))
            await ServerMail.RequireSignInAsync(platform.Settings, cancellationToken);
        await WorkingSettings.ApplyAsync(platform, RestartServicesAsync, cancellationToken);

        Progress.Step("Checking the health of the services");
        using var health = new Health(platform.Site, platform.Settings);
        await health.WaitAsync(Service.All, failure => !failure.IsAboutData, cancellationToken, TimeSpan.FromMinutes(1));
        Progress.End();
        Console.WriteLine($"All four services are healthy, with the settings of {Paths.Settings}.");
        if (verdict.Warnings is not [])
            Console.WriteLine("Read the warnings of step 1.");
    }

    public static async Task RestartServicesAsync(InstalledPlatform platform, CancellationToken cancellationToken)
    {
        // The units name the folder of the pictures.
        await platform.PrepareFoldersAsync(cancellationToken);
        await platform.Release.ConfigureAsync(cancellationToken);
        foreach (var service in Order)
        {
            Progress.Step($"Restarting {service.Name}");
            await platform.RestartAsync(service, cancellationToken);
        }
    }
}
