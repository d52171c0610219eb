namespace ProductPlatform.Hosting.MySql;

/// <summary>The profiles with which Ubuntu restricts a database server to its standard folders.</summary>
internal static class AppArmorProfile
{
    /// <summary>Returns how to allow a data directory; null if no profile restricts the server.</summary>
    /// <param name="root">The root of the file system.</param>
    public static string? FindAdvice(MySqlProgram program, string directory, string root = "/")
    {
        string[] names = program.IsMariaDb ? ["mariadbd", "usr.sbin.mariadbd"] : ["usr.sbin.mysqld"];
        if (Read("sys/module/apparmor/parameters/enabled") is not ["Y"] || Array.Find(names, IsActive) is not { } profile)
            return null;

        return $"""
            AppArmor restricts the folders of {program.Server}. Add these lines to /etc/apparmor.d/local/{profile}:
              "{directory}/" r,
              "{directory}/**" rwk,
            Then run: sudo apparmor_parser --replace /etc/apparmor.d/{profile}
            Or start Docker, and add --Servers=containers.
            """;

        // Some packages install a profile that has only comments.
        bool IsActive(string name) =>
            Read($"etc/apparmor.d/{name}").Any(line => line.Trim() is [not '#', ..])
            && !Path.Exists(Path.Combine(root, $"etc/apparmor.d/disable/{name}"));

        string[] Read(string file) => File.Exists(Path.Combine(root, file)) ? File.ReadAllLines(Path.Combine(root, file)) : [];
    }
}
