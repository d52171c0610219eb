using ProductPlatform.Mail;
using ProductPlatform.Server.Platform;

namespace ProductPlatform.Server.Operating;

/// <summary>The command <c>restart</c>, which applies the settings.</summary>
internal static class Restart
{
    /// <summary>The shop is last, so that a setting that stops another service leaves it running.</summary>
    private static readonly Service[] Order = [Service.AdminWorker, Service.MainWorker, Service.AdminApi, Service.MainApi];

    public static async Task RunAsync(CancellationToken cancellationToken)
    {
        var platform = Open();
        await RestartServicesAsync(platform, cancellationToken);

        Progress.Step("Checking the health of the services");
        using var health = new Health(platform.Site, platform.Settings);
        await health.WaitAsync(Service.All, _ => true, cancellationToken, TimeSpan.FromMinutes(1));
        Progress.End();
        Console.WriteLine($"All four services are healthy, with the settings of {Paths.Settings}.");
    }

    /// <exception cref="OperationException">The installation is between two states, or a setting is invalid.</exception>
    public static InstalledPlatform Open()
    {
        InstalledPlatform.RefuseUnfinishedRestore();
        if (File.Exists(Paths.UpgradeMarker))
            throw new OperationException("An upgrade or a rollback was interrupted. Repeat it first.");

        var platform = InstalledPlatform.Open();
        platform.Settings.Bind<ServerOptions>(ServerOptions.SectionName);
        platform.Settings.Bind<SmtpOptions>(SmtpOptions.SectionName);
        return platform;
    }

    public static async Task RestartServicesAsync(InstalledPlatform platform, CancellationToken cancellationToken)
    {
        // The units name the folder of the pictures.
        await platform.PrepareFoldersAsync(cancellationToken);
        await platform.Release.ConfigureAsync(cancellationToken);
        foreach (var service in Order)
        {
            Progress.Step($"Restarting {service.Name}");
            try
            {
                await platform.RestartAsync(service, cancellationToken);
            }
            catch (OperationException exception)
            {
                throw new OperationException(
                    $"{exception.Message}\n{service.Name} doesn't work, so no further service was restarted. "
                        + $"If you have changed {Paths.Settings}, correct it and repeat the command.",
                    exception
                );
            }
        }
    }
}
