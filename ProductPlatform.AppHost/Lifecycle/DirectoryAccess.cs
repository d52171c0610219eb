using Microsoft.Extensions.Hosting;
using ProductPlatform.AppHost.Storage;
using ProductPlatform.Operations.Backups;

namespace ProductPlatform.AppHost.Lifecycle;

/// <summary>The access rules of a data directory. Outside Development, a file turns on a rule that has no setting.</summary>
internal sealed class DirectoryAccess(string folder, IConfiguration settings)
{
    /// <summary>Has the rules of the latest start. A backup can be made in a shell that lacks the settings of that start.</summary>
    private const string LastStart = "access-of-last-start";

    private static readonly Dictionary<AccessRule, string> Markers = new() { [AccessRule.SecondFactor] = "require-second-factor" };

    /// <summary>Returns the variables of Admin.Api for a start, and records them for later backups.</summary>
    public Dictionary<string, string> ChooseVariables(IHostEnvironment environment)
    {
        Dictionary<string, string> variables = [];
        foreach (var rule in AccessRule.All)
        {
            if (ReadSetting(rule) is { } value)
                variables[rule.Variable] = value;
            else if (!environment.IsDevelopment() && HasMarker(rule))
                variables[rule.Variable] = rule.GetValue(isStrict: true);
        }

        Disk.CreatePrivateFolder(folder);
        AtomicFile.Write(Path.Combine(folder, LastStart), string.Concat(variables.Select(pair => $"{pair.Key}={pair.Value}\n")));
        return variables;
    }

    /// <summary>Returns the files that record the rules in a backup.</summary>
    public Dictionary<string, byte[]> Collect()
    {
        var file = Path.Combine(folder, LastStart);
        var last = AccessRule.ParseStrict(File.Exists(file) ? File.ReadAllText(file) : "");
        var isNewToProduction = Installation.Read(folder).Environment != Environments.Production;
        return new() { [AccessRule.RuleFile] = AccessRule.Serialize(IsStrict) };

        bool IsStrict(AccessRule rule) =>
            HasMarker(rule)
            || last.Contains(rule)
            || (ReadSetting(rule) is { } value && rule.IsStrict(value))
            || (isNewToProduction && rule.IsStrictWhenNew);
    }

    /// <summary>Makes the directory at least as strict as a backup, and returns the files that it has added.</summary>
    public List<string> Restore(Backup backup) => [.. AccessRule.FindStrict(backup).Where(LacksMarker).Select(TurnOn)];

    /// <returns>The path of the file.</returns>
    private string TurnOn(AccessRule rule)
    {
        var marker = Path.Combine(folder, Markers[rule]);
        Disk.CreatePrivateFolder(folder);
        AtomicFile.Write(marker, $"Outside Development, {rule.Key} is true by default.\n");
        return marker;
    }

    private bool HasMarker(AccessRule rule) => Markers.TryGetValue(rule, out var name) && File.Exists(Path.Combine(folder, name));

    private bool LacksMarker(AccessRule rule) => Markers.ContainsKey(rule) && !HasMarker(rule);

    private string? ReadSetting(AccessRule rule) => settings[rule.Key] is { Length: > 0 } value ? value : null;
}

internal static class DirectoryAccessExtensions
{
    /// <summary>Passes the access rules of the data directory to Admin.Api.</summary>
    public static IResourceBuilder<ProjectResource> WithAccessRules(this IResourceBuilder<ProjectResource> api)
    {
        var builder = api.ApplicationBuilder;
        if (!builder.ExecutionContext.IsRunMode)
            return api;

        return api.WithEnvironment(context =>
        {
            var access = new DirectoryAccess(builder.GetDataFolder(), builder.Configuration);
            foreach (var (name, value) in access.ChooseVariables(builder.Environment))
                context.EnvironmentVariables[name] = value;
        });
    }
}
