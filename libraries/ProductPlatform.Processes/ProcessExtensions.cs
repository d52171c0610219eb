using ProductPlatform.Processes.CommandLine;
using ProductPlatform.ServiceDefaults;

namespace ProductPlatform.Processes;

public static class ProcessExtensions
{
    /// <summary>Adds the release of idle memory, and the form in which pages and messages show an operator's commands.</summary>
    public static void AddProcessServices(this IHostApplicationBuilder builder)
    {
        builder.Services.AddSingleton<PrintedCommands>();
        builder.AddSettings<IdleMemoryOptions>(IdleMemoryOptions.SectionName);
        builder.Services.AddHostedService<IdleMemory>();
    }
}
