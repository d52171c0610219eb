using Microsoft.Extensions.Hosting;
using ProductPlatform.Processes.CommandLine;

namespace ProductPlatform.AppHost.Endpoints;

/// <summary>The words with which an operator command reaches the platform of this run, such as <c>./run --production</c>.</summary>
internal static class CommandPrefix
{
    /// <summary>Has only the settings that select the data. Others can be secrets, and a page shows the result.</summary>
    public static string Create(IDistributedApplicationBuilder builder)
    {
        var settings = builder.Configuration;
        var launcher =
            ProjectProgram.IsArchive ? "./productplatform"
            : OperatingSystem.IsWindows() ? "dotnet run --no-build --project ProductPlatform.AppHost --"
            : "./run";
        if (settings["DataDirectory"] is { Length: > 0 } folder)
            return $"{launcher} {PrintedCommands.Quote($"--DataDirectory={Path.GetFullPath(folder)}")}";
        if (settings["DataSet"] is { Length: > 0 } name)
            return $"{launcher} --DataSet={name}";
        return builder.Environment.IsProduction() ? $"{launcher} --production" : launcher;
    }
}
