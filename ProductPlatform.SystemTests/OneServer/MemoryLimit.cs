using System.Globalization;

namespace ProductPlatform.SystemTests.OneServer;

/// <summary>A control group that limits the memory of a host, including its file cache, and allows no swapping.</summary>
internal sealed class MemoryLimit : IDisposable
{
    private const string Version1 = "/sys/fs/cgroup/memory";

    private readonly bool _isVersion1 = Directory.Exists(Version1);
    private readonly string _folder;

    public MemoryLimit(long bytes)
    {
        // With version 1, the group is below that of the tests, so that their own limit still applies.
        var own = File.ReadLines("/proc/self/cgroup").Select(line => line.Split(':')).FirstOrDefault(parts => parts[1] == "memory")?[2];
        _folder = Directory
            .CreateDirectory($"{(_isVersion1 ? Version1 + own : "/sys/fs/cgroup")}/productplatform-{Guid.NewGuid():n}")
            .FullName;
        Write(_isVersion1 ? "memory.limit_in_bytes" : "memory.max", $"{bytes}");
        Write(_isVersion1 ? "memory.swappiness" : "memory.swap.max", "0");
    }

    /// <summary>The file to which a process writes its ID to join the group.</summary>
    public string Members => Path.Combine(_folder, "cgroup.procs");

    /// <summary>The number of processes that the kernel has killed for lack of memory.</summary>
    public long Kills => Read(_isVersion1 ? "memory.oom_control" : "memory.events", "oom_kill");

    /// <summary>The memory of the processes in MiB: their own, and the parts of programs and libraries that they have loaded.</summary>
    public (long Private, long Files) Usage =>
        (
            Read("memory.stat", _isVersion1 ? "total_rss" : "anon") >> 20,
            Read("memory.stat", _isVersion1 ? "total_mapped_file" : "file_mapped") >> 20
        );

    public void Dispose()
    {
        // A group can only be removed without its files, and after the groups in it.
        foreach (
            var folder in Directory
                .GetDirectories(_folder, "*", SearchOption.AllDirectories)
                .Append(_folder)
                .OrderByDescending(path => path.Length)
        )
        {
            Directory.Delete(folder);
        }
    }

    private void Write(string file, string value) => File.WriteAllText(Path.Combine(_folder, file), value);

    private long Read(string file, string key) =>
        long.Parse(
            File.ReadLines(Path.Combine(_folder, file)).Select(line => line.Split(' ')).First(parts => parts[0] == key)[1],
            CultureInfo.InvariantCulture
        );
}
