using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.Operations;
using ProductPlatform.Server.Platform;
using ProductPlatform.Server.Settings;
using ProductPlatform.SystemTests.Releases;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Configuration;

/// <summary>Tests <c>check-settings</c> of the four programs, and what the server command makes of their answers. No server runs.</summary>
public sealed class CheckSettingsTests
{
    private const string Servers = """
        ConnectionStrings__admindb=Server=127.0.0.1;Port=9;User ID=u;Password=p;Database=d
        ConnectionStrings__maindb=Server=127.0.0.1;Port=9;User ID=u;Password=p;Database=d
        ConnectionStrings__messaging=amqp://127.0.0.1:9

        """;

    /// <summary>The beginnings of the names that only the AppHost, the backup of containers, a team's service or systemd uses, and of those that the code completes.</summary>
    private static readonly string[] OtherNames =
    [
        "ASPIRE_",
        "Admin:SignInKey",
        "AppHost:",
        "Backup:",
        "Catalogue:",
        "DataDirectory",
        "DataProtection:",
        "DataSet",
        "LISTEN_PID",
        "Parameters:",
        "Ports:",
        "ResetPasswords",
        "Servers",
        "Volumes",
    ];

    [Fact]
    public async Task Only_a_name_that_no_program_reads_causes_a_warning()
    {
        var verdict = await ExamineAsync("Retention__AuditLog=400.00:00:00\nServer__KeepDays=3\nSignIn__RequireSecondFaktor=true");

        Assert.Empty(verdict.Problems);
        Assert.EndsWith("Did you mean SignIn__RequireSecondFactor?", Assert.Single(verdict.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Each_setting_of_the_code_is_known()
    {
        var lines =
            from key in ProgramNames.ReadSettings()
            where !OtherNames.Any(other => key.StartsWith(other, StringComparison.Ordinal))
            select $"{key.Replace(":", "__", StringComparison.Ordinal)}=";

        var verdict = await SettingsCheck.ExamineAsync(
            new SettingsFile(string.Join('\n', lines)),
            service => GetProgram(service, Create("")),
            CancellationToken.None
        );

        Assert.Empty(verdict.Warnings);
    }

    [Fact]
    public async Task The_wrong_value_of_each_service_is_named_without_a_secret()
    {
        var verdict = await ExamineAsync(
            """
            Smtp__Password=Schlüssel-4711
            Api__AnonymousWrites=Schlüssel-4711
            ConnectionStrings__admindb=Password=geheim;4711
            Catalogue__Megabytes=32MB
            Retention__RemovedLikes=a week
            """
        );

        Assert.Collection(
            verdict.Problems,
            problem => Assert.Equal("The value '***' at 'Api__AnonymousWrites' is not valid. Write true or false.", problem),
            problem => Assert.StartsWith("ConnectionStrings__admindb is not a valid MySQL", problem, StringComparison.Ordinal),
            problem => Assert.Contains("'Catalogue__Megabytes' is not valid. Write a whole number", problem, StringComparison.Ordinal),
            problem => Assert.Contains("'Retention__RemovedLikes' is not valid. Write a duration", problem, StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task A_program_prints_its_warnings_and_ends()
    {
        var result = await GetProgram(Service.MainApi, Create("Catalogue__Size=1")).WithArguments("check-settings").ExecuteBufferedAsync();

        Assert.Equal(
            "Warning: Catalogue:Size is ignored: Catalogue has Megabytes, WarmUpLimit, WarmUpViews.\nThe settings are valid.\n",
            result.StandardOutput
        );
    }

    private static SettingsFile Create(string lines) =>
        InitialSettings.Apply(new SettingsFile(Servers + lines), new SiteRequest("keramik.example", "kai@keramik.example").Apply(null));

    private static Task<SettingsVerdict> ExamineAsync(string lines)
    {
        var settings = Create(lines);
        return SettingsCheck.ExamineAsync(settings, service => GetProgram(service, settings), CancellationToken.None);
    }

    private static Command GetProgram(Service service, SettingsFile settings)
    {
        Requires.Linux("the settings of a server");
        var program = Path.ChangeExtension(Repository.Program(service.Program), null);
        return Cli.Wrap(program)
            .WithWorkingDirectory(Path.GetDirectoryName(program)!)
            .WithEnvironmentVariables(settings.Variables.ToDictionary(variable => variable.Key, variable => (string?)variable.Value));
    }
}
