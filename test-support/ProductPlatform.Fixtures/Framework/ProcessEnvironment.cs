using System.Collections;

namespace ProductPlatform.Fixtures.Framework;

/// <summary>
/// Checks the environment variables of the test process, which all tests and their child processes share. An analyzer keeps tests from
/// changing them, but not the code that they run.
/// </summary>
internal sealed class ProcessEnvironment
{
    private const string MetadataVariable = "AWS_EC2_METADATA_DISABLED";

    private readonly HashSet<(string Name, string? Value)> _initial = Read();

    /// <summary>On a build server in AWS, the SDK would otherwise use the credentials of the machine's role.</summary>
    internal static void RequireNoInstanceRole()
    {
        if (Environment.GetEnvironmentVariable(MetadataVariable) != "true")
        {
            throw new InvalidOperationException(
                $"Set {MetadataVariable}=true, or run the tests with the settings in eng/tests.runsettings."
            );
        }
    }

    internal void RequireUnchanged()
    {
        var changed = Read();
        changed.SymmetricExceptWith(_initial);
        if (changed.Count > 0)
        {
            var names = changed.Select(variable => variable.Name).Distinct();
            throw new InvalidOperationException($"The tests have changed the environment of their process: {string.Join(", ", names)}.");
        }
    }

    private static HashSet<(string Name, string? Value)> Read() =>
        [.. Environment.GetEnvironmentVariables().Cast<DictionaryEntry>().Select(entry => ((string)entry.Key, (string?)entry.Value))];
}
