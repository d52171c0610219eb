using ProductPlatform.AppHost.Servers;

namespace ProductPlatform.AppHost.Lifecycle;

/// <summary>Prepares the configuration and the environment of the AppHost.</summary>
internal static class HostSettings
{
    /// <summary>The setting with which Aspire uses other user secrets than those of the project.</summary>
    private const string SecretsIdKey = "ASPIRE_USER_SECRETS_ID";
    public const string DefaultSecretsId = "productplatform-apphost";

    private static readonly string[] SecretSections = ["Parameters", "ConnectionStrings"];

    // The host removes these prefixes from the names of environment variables.
    private static readonly string[] Prefixes = ["DOTNET_", "ASPNETCORE_"];

    private static readonly string[] Loopback = ["localhost", "127.0.0.1", "::1", "[::1]"];

    /// <summary>Creates the builder with the settings from appsettings.json.</summary>
    /// <exception cref="DistributedApplicationException">The user has no home directory, or the program was built elsewhere.</exception>
    public static IDistributedApplicationBuilder CreateBuilder(string[] args, bool hasDashboard = true)
    {
        try
        {
            var builder = DistributedApplication.CreateBuilder(
                new DistributedApplicationOptions { Args = [.. args.Select(ExpandShortcut)], DisableDashboard = !hasDashboard }
            );
            CheckLocation(builder);
            builder.AddSettings();
            // A test that runs the AppHost in its own process shares the environment with other tests.
            if (!builder.Configuration.GetValue<bool>("AppHost:KeepEnvironment"))
            {
                BypassProxy();
                MoveSecrets(builder.Configuration);
            }

            // The framework reads user secrets only in Development. Elsewhere, each start would replace the generated passwords.
            if (builder.ExecutionContext.IsRunMode)
                builder.AddDefaults(ReadStoredParameters(builder.Configuration));
            // The orchestrator selects the ports of the services long before they listen, so nothing else may select the same ones.
            builder.Configuration["DcpPublisher:ProxylessEndpointPortRangeEnd"] ??= $"{LoopbackPort.MinPort - 1}";
            return builder;
        }
        catch (InvalidOperationException exception)
            when (!Directory.Exists(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile)))
        {
            throw new DistributedApplicationException(
                "This user has no home directory, which is needed to store passwords. Set HOME to a folder that this user can write to.",
                exception
            );
        }
    }

    /// <summary>Reads the parameters in the user secrets, which include the generated passwords.</summary>
    public static IConfiguration ReadStoredParameters(IConfiguration configuration) =>
        new ConfigurationBuilder().AddUserSecrets(configuration[SecretsIdKey] ?? DefaultSecretsId).Build().GetSection("Parameters");

    /// <summary>Returns the configuration key that an environment variable sets.</summary>
    public static string ToKey(string variable)
    {
        var key = variable.Replace("__", ConfigurationPath.KeyDelimiter, StringComparison.Ordinal);
        return Prefixes.FirstOrDefault(prefix => key.StartsWith(prefix, StringComparison.OrdinalIgnoreCase)) is { } found
            ? key[found.Length..]
            : key;
    }

    /// <summary>The build stores the path of the checkout. After a move, the platform would create empty data at that path.</summary>
    private static void CheckLocation(IDistributedApplicationBuilder builder)
    {
        if (!ProjectProgram.IsArchive && !Directory.Exists(builder.AppHostDirectory))
        {
            throw new DistributedApplicationException(
                $"This build belongs to {builder.AppHostDirectory}, which no longer exists. Start once without --no-build."
            );
        }
    }

    private static string ExpandShortcut(string argument) => argument == "--production" ? "--environment=Production" : argument;

    /// <summary>Adds the loopback addresses to NO_PROXY. Otherwise, .NET would send local requests to the proxy in HTTP_PROXY.</summary>
    private static void BypassProxy()
    {
        var current = Environment.GetEnvironmentVariable("no_proxy") ?? Environment.GetEnvironmentVariable("NO_PROXY") ?? "";
        var hosts = current.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        // Some programs read only one of the two variables.
        foreach (var name in (string[])["no_proxy", "NO_PROXY"])
            Environment.SetEnvironmentVariable(name, string.Join(',', hosts.Union(Loopback)));
    }

    /// <summary>
    /// Adds the settings from appsettings.json in the program's folder, with the lowest priority. The framework reads only the file in the
    /// working directory, which is a different one unless the program was started with 'dotnet run'.
    /// </summary>
    private static void AddSettings(this IDistributedApplicationBuilder builder) =>
        builder.AddDefaults(new ConfigurationBuilder().SetBasePath(AppContext.BaseDirectory).AddJsonFile("appsettings.json").Build());

    private static void AddDefaults(this IDistributedApplicationBuilder builder, IConfiguration settings) =>
        builder.Configuration.AddInMemoryCollection(
            settings.AsEnumerable().Where(setting => setting.Value is not null && builder.Configuration[setting.Key] is null).ToList()
        );

    /// <summary>
    /// Moves parameters and database addresses from the environment to the configuration. All programs that the orchestrator starts inherit
    /// the environment, and a program should only receive the secrets that it needs.
    /// </summary>
    private static void MoveSecrets(ConfigurationManager configuration)
    {
        var unusable = SettingsCheck.FindUnusableDatabaseValues(configuration);
        var secrets = (
            from variable in Environment.GetEnvironmentVariables().Keys.Cast<string>()
            let key = ToKey(variable)
            where
                SecretSections.Any(section => key.StartsWith(section + ConfigurationPath.KeyDelimiter, StringComparison.OrdinalIgnoreCase))
                || unusable.Contains(key, StringComparer.OrdinalIgnoreCase)
            select (variable, key)
        ).ToList();
        // Several variables can set one key.
        var keys = secrets.Select(secret => secret.key).Distinct(StringComparer.OrdinalIgnoreCase);
        configuration.AddInMemoryCollection(keys.Select(key => KeyValuePair.Create(key, configuration[key])).ToList());
        secrets.ForEach(secret => Environment.SetEnvironmentVariable(secret.variable, null));
    }
}
