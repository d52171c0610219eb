namespace ProductPlatform.Processes.CommandLine;

/// <summary>Writes an operator command in the form that works in this installation, for pages and messages.</summary>
public sealed class PrintedCommands(IConfiguration configuration)
{
    /// <summary>The command of a server that <c>install</c> has set up.</summary>
    public const string ServerPrefix = "sudo productplatform";

    /// <summary>The variable with the words before the name of a worker, such as <c>./run --production</c>.</summary>
    public const string PrefixVariable = "Commands__Prefix";

    /// <summary>Whether the operator must enter the container of the worker first.</summary>
    public bool NeedsContainer => Prefix is null && configuration["DOTNET_RUNNING_IN_CONTAINER"] == "true";

    /// <summary>Only the server command writes the status of backups.</summary>
    private string? Prefix =>
        configuration["Backups:StatusFile"] is { Length: > 0 } ? ServerPrefix
        : configuration["Commands:Prefix"] is { Length: > 0 } prefix ? prefix
        : null;

    /// <summary>Makes a text one argument of a shell command.</summary>
    public static string Quote(string text) =>
        text.Length > 0 && text.All(letter => char.IsLetterOrDigit(letter) || "@+=:,./_-".Contains(letter, StringComparison.Ordinal))
            ? text
            : $"'{text.Replace("'", @"'\''", StringComparison.Ordinal)}'";

    /// <param name="worker"><c>admin-worker</c> or <c>main-worker</c>.</param>
    public string Create(string worker, params IEnumerable<string> arguments)
    {
        var program = worker == "admin-worker" ? "Admin.Worker" : "Main.Worker";
        var start =
            Prefix is { } prefix ? $"{prefix} {worker}"
            : NeedsContainer ? $"dotnet /app/{program}.dll"
            : program;
        return string.Join(' ', arguments.Select(Quote).Prepend(start));
    }
}
