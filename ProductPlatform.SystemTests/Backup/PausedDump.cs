using MySqlConnector;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Backup;

/// <summary>A replacement for <c>mariadb-dump</c> that pauses before it dumps one of the databases.</summary>
internal sealed class PausedDump
{
    private readonly string _reached;
    private readonly string _continue;

    internal PausedDump(string database, string folder)
    {
        _reached = Path.Combine(folder, "reached");
        _continue = Path.Combine(folder, "continue");
        Programs = new FakePrograms(folder)
            .Add(
                "mariadb-dump",
                $"""
                for last; do :; done
                if [ "$last" = "{new MySqlConnectionStringBuilder(database).Database}" ]; then
                    touch "{_reached}"
                    while [ ! -e "{_continue}" ]; do sleep 0.05; done
                fi
                exec {FakePrograms.Dump} "$@"
                """
            )
            .Folder;
    }

    internal string Programs { get; }

    internal Task WaitUntilPausedAsync() => Eventually.IsTrueAsync(() => Task.FromResult(File.Exists(_reached)), "the dump is paused");

    internal void Continue() => File.WriteAllText(_continue, "");
}
