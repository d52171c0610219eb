namespace ProductPlatform.ServiceDefaults;

public static class SettingsExtensions
{
    /// <summary>Adds options that are validated at startup. Unknown keys in the section cause a warning.</summary>
    public static OptionsBuilder<TOptions> AddSettings<TOptions>(this IHostApplicationBuilder builder, string section)
        where TOptions : class
    {
        builder.AddUnknownKeyWarnings(section, typeof(TOptions));
        return builder.Services.AddOptions<TOptions>().BindConfiguration(section).ValidateDataAnnotations().ValidateOnStart();
    }

    /// <summary>Logs a warning with the valid keys for each unknown key in the section.</summary>
    public static void AddUnknownKeyWarnings(this IHostApplicationBuilder builder, string section, Type options)
    {
        var bound = new BoundSection(section, options);
        builder.Services.AddSingleton(bound);
        foreach (var line in bound.DescribeUnknownKeys(builder.Configuration))
            builder.Services.AddStartWarning(new StartWarning(line, IsUnknownKey: true));
    }
}
