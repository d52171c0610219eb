using ProductPlatform.Processes.CommandLine;

namespace ProductPlatform.Web;

/// <summary>Runs an API, or one of the commands <c>probe</c>, <c>--version</c> and <c>check-settings</c>.</summary>
public static class ApiHost
{
    /// <param name="configure">Adds the middleware and the routes.</param>
    /// <returns>The exit code.</returns>
    public static async Task<int> RunAsync(string[] args, Action<WebApplicationBuilder> addServices, Action<WebApplication> configure)
    {
        switch (args)
        {
            case [Probe.Argument, .. var path]:
                return await Probe.RunAsync(path.FirstOrDefault(Probe.DefaultPath));
            case [PlatformVersion.Argument]:
                return PlatformVersion.Print();
            case [SettingsValidation.Argument, .. var options]:
                return await SettingsValidation.RunAsync(Build().Services, writesJson: options.Contains(SettingsValidation.JsonOption));
            default:
                await Build().RunAsync();
                return 0;
        }

        WebApplication Build()
        {
            var builder = WebApplication.CreateBuilder(args);
            addServices(builder);
            var app = builder.Build();
            configure(app);
            return app;
        }
    }
}
