using System.Text.Json;
using CliWrap.Buffered;
using ProductPlatform.Mail;
using ProductPlatform.ServiceDefaults;

namespace ProductPlatform.Server.Platform;

/// <summary>Validates the settings with the programs that will read them, while the services keep running.</summary>
internal static class SettingsCheck
{
    /// <summary>The command <c>check-settings</c>.</summary>
    public static async Task RunAsync(CancellationToken cancellationToken)
    {
        await RequireValidAsync(InstalledPlatform.Open(), cancellationToken);
        Progress.End();
        Console.WriteLine("The settings are valid. To apply a change, run: sudo productplatform restart");
    }

    /// <summary>Prints the warnings, and records the result for <c>status</c>.</summary>
    /// <exception cref="OperationException">The message lists what to correct.</exception>
    public static async Task<SettingsVerdict> RequireValidAsync(InstalledPlatform platform, CancellationToken cancellationToken)
    {
        Progress.Step("Checking the settings");
        var verdict = await ExamineAsync(platform.Settings, platform.GetProgram, cancellationToken);
        // The findings of another version aren't those of this one, and its problems aren't those of the installed one.
        if (platform.Release.Version == Release.Own.Version && (verdict.Problems is [] || platform.Release == Release.Current))
            verdict.Save();
        foreach (var warning in verdict.Warnings)
            Console.WriteLine($"  Warning: {warning}");
        return verdict.Problems is []
            ? verdict
            : throw new OperationException(
                $"No service was stopped. Correct {Paths.Settings}, and repeat the command:"
                    + string.Concat(verdict.Problems.Select(problem => $"\n- {problem}"))
                    + (WorkingSettings.DifferFrom(platform.Settings) ? $"\nThe last working settings are in {WorkingSettings.Copy}." : "")
            );
    }

    /// <param name="getProgram">Returns the program of a service with these settings.</param>
    internal static async Task<SettingsVerdict> ExamineAsync(
        SettingsFile settings,
        Func<Service, Command> getProgram,
        CancellationToken cancellationToken
    )
    {
        // The API of a release without the command would ignore it, and start to serve.
        var help = await getProgram(Service.MainWorker).WithArguments("--help").RunAsync(cancellationToken);
        var services = help.Contains(SettingsValidation.Argument, StringComparison.Ordinal) ? Service.All : [];
        var answers = await Task.WhenAll(services.Select(service => AskAsync(service, getProgram(service), cancellationToken)));
        var reports = answers.Select(answer => answer.Report).OfType<SettingsReport>().ToList();
        var lines = new LineCheck(settings, new SettingNames(reports.SelectMany(report => report.Keys)));
        var mask = new SecretMask(settings);

        // The message about a value of a broken line could quote the secret of another one.
        var problems = lines.FindProblems();
        if (problems is [])
            problems = FindOwnMistakes(settings);
        if (problems is [])
            problems = Rewrite(answers.Select(answer => answer.Problem).OfType<string>());

        var warnings = Rewrite(reports.SelectMany(report => report.Warnings));
        if (reports.Count == Service.All.Count)
            warnings.AddRange(lines.FindUnknownNames());
        return new SettingsVerdict(SettingsVerdict.Hash(settings), problems, warnings);

        List<string> Rewrite(IEnumerable<string> messages) => [.. messages.Select(mask.Apply).Select(SettingNames.Respell).Distinct()];
    }

    /// <summary>Returns the problems that can be found without starting a program.</summary>
    public static IReadOnlyList<string> FindKnownProblems(SettingsFile settings)
    {
        var problems = SettingsVerdict.Find(settings)?.Problems ?? LineCheck.FindProblems(settings);
        if (problems is [])
            problems = FindOwnMistakes(settings);
        return problems is [] && SettingsRefusal.FindProblem(settings) is { } refusal ? [refusal] : problems;
    }

    /// <summary>Validates the sections that this program reads.</summary>
    public static List<string> FindOwnMistakes(SettingsFile settings)
    {
        string?[] mistakes =
        [
            settings.FindMistake<ServerOptions>(ServerOptions.SectionName),
            settings.FindMistake<SmtpOptions>(SmtpOptions.SectionName),
            // A restart gives this folder to the user of the services.
            settings["Pictures__Folder"] is { } folder
            && (folder[0] != '/' || folder.Trim('/') is "")
                ? "Pictures__Folder must be the absolute path of a folder, such as /srv/pictures."
                : null,
        ];
        return [.. mistakes.OfType<string>()];
    }

    private static async Task<(SettingsReport? Report, string? Problem)> AskAsync(
        Service service,
        Command program,
        CancellationToken cancellationToken
    )
    {
        const string prefix = "Configuration error: ";
        var result = await program
            .WithArguments([SettingsValidation.Argument, SettingsValidation.JsonOption])
            .WithValidation(CommandResultValidation.None)
            .ExecuteBufferedAsync(cancellationToken);
        cancellationToken.ThrowIfCancellationRequested();
        // The output can also have lines of the log.
        var json = Array.Find(result.StandardOutput.Split('\n'), line => line.StartsWith("{\"keys\":", StringComparison.Ordinal));
        if (result.IsSuccess && json is not null)
            return (JsonSerializer.Deserialize<SettingsReport>(json, JsonSerializerOptions.Web), null);

        var error = result.StandardError.Trim().Split('\n')[0].Trim();
        return error.StartsWith(prefix, StringComparison.Ordinal)
            ? (null, error[prefix.Length..])
            : (null, $"{service.Name} ends with exit code {result.ExitCode}. {error}");
    }
}
