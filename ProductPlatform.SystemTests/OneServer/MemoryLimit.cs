using System.Globalization;

namespace ProductPlatform.SystemTests.OneServer;

/// <summary>A control group that limits the memory of a host, including its file cache, and allows no swapping.</summary>
internal sealed class MemoryLimit : IDisposable
{
    private readonly bool _isVersion1 = ControlGroup.IsVersion1;

    public MemoryLimit(long bytes)
    {
        Write(_isVersion1 ? "memory.limit_in_bytes" : "memory.max", $"{bytes}");
        Write(_isVersion1 ? "memory.swappiness" : "memory.swap.max", "0");
    }

    public ControlGroup Group { get; } = ControlGroup.CreateForMemory();

    /// <summary>The number of processes that the kernel has killed for lack of memory.</summary>
    public long Kills => Read(_isVersion1 ? "memory.oom_control" : "memory.events", "oom_kill");

    /// <summary>The memory of the processes in MiB: their own, and the parts of programs and libraries that they have loaded.</summary>
    public (long Private, long Files) Usage =>
        (
            Read("memory.stat", _isVersion1 ? "total_rss" : "anon") >> 20,
            Read("memory.stat", _isVersion1 ? "total_mapped_file" : "file_mapped") >> 20
        );

    public void Dispose() => Group.Dispose();

    private void Write(string file, string value) => File.WriteAllText(Path.Combine(Group.Folder, file), value);

    private long Read(string file, string key) =>
        long.Parse(
            File.ReadLines(Path.Combine(Group.Folder, file)).Select(line => line.Split(' ')).First(parts => parts[0] == key)[1],
            CultureInfo.InvariantCulture
        );
}
