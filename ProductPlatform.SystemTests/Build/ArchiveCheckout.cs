using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Build;

/// <summary>The scripts that build and install the archive, with a simulated machine, SDK and server command.</summary>
internal sealed class ArchiveCheckout : IDisposable
{
    /// <summary>Publishes the script <c>program</c> in place of each project.</summary>
    private const string Sdk = """
        case $1 in
            --version) echo 11.0.100 ;;
            msbuild) echo 1.1.0+0123abc ;;
            build) for argument; do [[ $argument != -p:RuntimeFolder=* ]] || mkdir "${argument#*=}"; done ;;
            publish)
                project=$2
                echo "publish $project $6" >>"$CHECKOUT/calls"
                echo "nice $(nice), oom_score_adj $(cat /proc/self/oom_score_adj)" >"$CHECKOUT/priority"
                [ "$project" != "${FAILING_PROJECT:-}" ] || exit 137
                while [ "$1" != --output ]; do shift; done
                mkdir -p "$2" && cp "$CHECKOUT/programs/program" "$2/$project" ;;
        esac
        """;

    private const string ServerCommand = """
        echo "$*" >>"$CHECKOUT/calls"
        [[ $2 != */* ]] || { echo "$2 is not a host name." >&2; exit 1; }
        """;

    private static readonly string[] CopiedFiles =
    [
        "CHANGELOG.md",
        "CONTRIBUTING.md",
        "LICENSE",
        "README.md",
        "SECURITY.md",
        "THIRD-PARTY-NOTICES.md",
        "bench/README.md",
        "deploy/archive/build",
        "deploy/archive/productplatform",
        "deploy/archive/publish",
        "deploy/archive/server",
        "deploy/install",
        "eng/dotnet",
        "eng/version",
        .. ListFiles("deploy/nginx"),
        .. ListFiles("docs"),
    ];

    internal ArchiveCheckout()
    {
        Requires.Program("choom");
        Root = Directory.CreateTempSubdirectory("productplatform archive ").FullName;
        foreach (var file in CopiedFiles)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(GetPath(file))!);
            File.Copy(Path.Combine(Repository.Root, file), GetPath(file));
        }

        var installer = GetPath("deploy/install");
        File.WriteAllText(installer, File.ReadAllText(installer).Replace("/proc/meminfo", "meminfo", StringComparison.Ordinal));
        Programs = new FakePrograms(Root)
            .Add("dotnet", Sdk)
            .Add("program", ServerCommand)
            .Add("id", "echo 0")
            .Add("getent", """echo "$2:x:1000:1000::$CHECKOUT/home:/bin/bash" """)
            .Add("runuser", """shift 3; exec "$@" """);
        SetMachine("Linux", "x86_64");
        SetAvailableMemory(mebibytes: 1200);
        SetFreeSpace(mebibytes: 20_000);
    }

    internal string Root { get; }

    internal FakePrograms Programs { get; }

    /// <summary>The project whose build is killed.</summary>
    internal string? FailingProject { get; set; }

    /// <summary>The published projects and the arguments of the server command, in their order.</summary>
    internal string[] Calls => File.Exists(GetPath("calls")) ? File.ReadAllLines(GetPath("calls")) : [];

    internal string GetPath(string file) => Path.Combine(Root, file);

    internal void SetMachine(string system, string processor) =>
        Programs.Add("uname", $"""if [ "$1" = -m ]; then echo {processor}; else echo {system}; fi""");

    internal void SetAvailableMemory(int mebibytes) =>
        File.WriteAllText(GetPath("meminfo"), $"MemTotal: 1945600 kB\nMemAvailable: {mebibytes * 1024} kB\nSwapFree: 0 kB\n");

    internal void SetFreeSpace(int mebibytes) => Programs.Add("df", $"printf 'Avail\\n%6d\\n' {mebibytes}");

    internal async Task<BufferedCommandResult> RunAsync(string command) =>
        await Cli.Wrap("env")
            .WithArguments([
                "-i",
                $"PATH={Programs.Folder}:/usr/bin:/bin",
                $"CHECKOUT={Root}",
                $"FAILING_PROJECT={FailingProject}",
                "bash",
                "-c",
                command,
            ])
            .WithWorkingDirectory(Root)
            .WithValidation(CommandResultValidation.None)
            .ExecuteBufferedAsync();

    public void Dispose() => Directory.Delete(Root, recursive: true);

    private static IEnumerable<string> ListFiles(string folder) =>
        Directory.GetFiles(Path.Combine(Repository.Root, folder), "*", SearchOption.AllDirectories).Select(Repository.GetRelativePath);
}
