using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Build;

/// <summary>A folder of programs that replace the system's programs to simulate errors.</summary>
internal sealed class FakePrograms
{
    internal FakePrograms(string folder) => Folder = Directory.CreateDirectory(Path.Combine(folder, "programs")).FullName;

    internal string Folder { get; }

    internal FakePrograms Add(string name, string script)
    {
        Requires.Linux("shell scripts");
        var path = Path.Combine(Folder, name);
        File.WriteAllText(path, $"#!/bin/bash\n{script}\n");
        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        return this;
    }
}
