namespace ProductPlatform.ServiceDefaults;

/// <summary>Accepts <c>services__admin_api__…</c> for <c>services__admin-api__…</c>. systemd and shells drop variables with a hyphen.</summary>
internal static class ServiceNames
{
    /// <summary>A setting with the real name of the service takes precedence.</summary>
    internal static void AddServiceNamesWithUnderscores(this IConfigurationManager configuration)
    {
        var renamed =
            from service in configuration.GetSection("services").GetChildren()
            let name = $"services:{service.Key.Replace('_', '-')}"
            where !configuration.GetSection(name).Exists()
            from setting in service.AsEnumerable(makePathsRelative: true)
            select KeyValuePair.Create($"{name}:{setting.Key}", setting.Value);
        configuration.AddInMemoryCollection([.. renamed]);
    }
}
