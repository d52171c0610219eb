namespace ProductPlatform.SystemTests.OneServer;

/// <summary>A temporary control group of Linux.</summary>
internal sealed class ControlGroup : IDisposable
{
    private const string Root = "/sys/fs/cgroup";

    private ControlGroup(string parent) => Folder = Directory.CreateDirectory($"{parent}/productplatform-{Guid.NewGuid():n}").FullName;

    /// <summary>Whether the machine has a hierarchy for each controller instead of one for all.</summary>
    public static bool IsVersion1 { get; } = Directory.Exists($"{Root}/memory");

    public string Folder { get; }

    public static ControlGroup CreateForMemory() => IsVersion1 ? CreateBelowTests("memory", controller: "memory") : new(Root);

    /// <summary>Creates a group in each hierarchy where systemd keeps its units. With version 2, that is the hierarchy of the memory.</summary>
    public static IEnumerable<ControlGroup> CreateForUnits()
    {
        if (Directory.Exists($"{Root}/systemd"))
            yield return CreateBelowTests("systemd", controller: "name=systemd");
        if (Directory.Exists($"{Root}/unified"))
            yield return CreateBelowTests("unified", controller: "");
    }

    /// <summary>Returns a command line that runs the command in this group.</summary>
    public string[] Wrap(string[] command) => ["sh", "-c", "echo $$ >\"$0\" && exec \"$@\"", $"{Folder}/cgroup.procs", .. command];

    public void Dispose()
    {
        // A group can only be removed without its files, and after the groups in it.
        var folders = Directory.GetDirectories(Folder, "*", SearchOption.AllDirectories).Append(Folder);
        foreach (var folder in folders.OrderByDescending(path => path.Length))
            Directory.Delete(folder);
    }

    /// <summary>Below the group of the tests, their own limits still apply.</summary>
    private static ControlGroup CreateBelowTests(string hierarchy, string controller)
    {
        var own = File.ReadLines("/proc/self/cgroup").Select(line => line.Split(':', 3)).First(parts => parts[1] == controller)[2];
        return new($"{Root}/{hierarchy}{own}");
    }
}
