using System.Diagnostics;
using ProductPlatform.Hosting;

namespace ProductPlatform.TestEnvironment;

/// <summary>Skips the current test if this machine lacks something. Fixtures and other code that tests share can call it too.</summary>
internal static class Requires
{
    /// <summary>With this variable, Linux runs only the tests that other systems run.</summary>
    private const string PortableVariable = "ONLY_PORTABLE_TESTS";

    /// <summary>The headless shell is first, because it is faster. eng/install-servers has the same list.</summary>
    private static readonly Lazy<string?> Browser = new(() =>
        FindStarting("/usr/bin/chromium-headless-shell", "/usr/bin/chromium", "/usr/bin/google-chrome", "/usr/bin/chromium-browser")
    );

    /// <param name="feature">What the test uses, for example "process signals".</param>
    internal static void Linux(string feature)
    {
        if (!OperatingSystem.IsLinux() || Environment.GetEnvironmentVariable(PortableVariable) == "1")
            throw new MissingRequirementException($"Linux for {feature}");
    }

    /// <summary>Returns the path of a Linux program that <c>eng/install-servers</c> installs.</summary>
    /// <param name="names">Its alternative names or full paths, with the preferred one first.</param>
    internal static string Program(params string[] names)
    {
        var program = Path.GetFileName(names[0]);
        Linux(program);
        return names.Select(ServerPrograms.FindProgram).FirstOrDefault(path => path is not null) ?? throw NotInstalled(program);
    }

    /// <summary>Returns the path of a program of Node.js. Debian's package is too old, so <c>eng/install-servers</c> doesn't install it.</summary>
    internal static string Node(string program)
    {
        Linux(program);
        return ServerPrograms.FindProgram(program) ?? throw new MissingRequirementException("Node.js 26 or later");
    }

    internal static string Chromium()
    {
        Linux("a browser");
        return Browser.Value ?? throw NotInstalled("chromium-headless-shell");
    }

    /// <summary>Returns the server programs, for tests that configure, stop or kill a server.</summary>
    internal static ServerPrograms NativeServers()
    {
        Linux("servers that it can configure and stop");
        return ServerPrograms.AreAvailable() ? ServerPrograms.Find() : throw NotInstalled("MariaDB and RabbitMQ as programs");
    }

    /// <summary>Returns the value of a variable that another form of <c>./test</c> sets, after it has prepared what the test needs.</summary>
    internal static string Preparation(string variable, string form) =>
        Environment.GetEnvironmentVariable(variable) is { Length: > 0 } value
            ? value
            : throw new MissingRequirementException($"the preparations of './test {form}'");

    internal static MissingRequirementException NotInstalled(string program) =>
        new($"{program}, which 'eng/install-servers tests' installs");

    /// <summary>Returns the first program that answers <c>--version</c>. Ubuntu's Chromium only launches a snap, which may be missing.</summary>
    internal static string? FindStarting(params string[] programs) => programs.Where(File.Exists).FirstOrDefault(Starts);

    private static bool Starts(string program)
    {
        var start = new ProcessStartInfo(program, "--version") { RedirectStandardOutput = true, RedirectStandardError = true };
        using var process = Process.Start(start)!;
        if (process.WaitForExit(TimeSpan.FromMinutes(1)))
            return process.ExitCode == 0;

        process.Kill(entireProcessTree: true);
        return false;
    }
}

/// <summary>The test can't run on this machine. The test framework reports it as skipped, with this message as the reason.</summary>
internal sealed class MissingRequirementException(string requirement) : Exception($"This test needs {requirement}.");
