using System.Security.Cryptography;

namespace ProductPlatform.Server.Platform;

/// <summary>The programs of one version with their .NET runtime: an extracted archive, or its copy in <see cref="Paths.Versions"/>.</summary>
internal sealed record Release(string Folder)
{
    /// <summary>Each version writes its own units. All later versions must keep this command, because earlier ones call it.</summary>
    public const string ConfigureCommand = "configure";

    private const string ServerProgram = "ProductPlatform.Server";
    private const string VersionFile = "version";
    private const long RequiredBytes = 700 * Disk.Mebibyte;

    /// <summary>The parts of an archive that a server needs. The others are for the Aspire dashboard.</summary>
    private static readonly string[] Parts =
    [
        VersionFile,
        "server",
        "dotnet",
        "LICENSE",
        "THIRD-PARTY-NOTICES.md",
        $"programs/{ServerProgram}",
        .. Service.All.Select(service => $"programs/{service.Program}"),
    ];

    /// <summary>The release to which this program belongs.</summary>
    public static Release Own { get; } = new(Path.GetFullPath(Path.Combine(AppContext.BaseDirectory, "..", "..")));

    /// <summary>The installed release; null if the platform isn't installed.</summary>
    public static Release? Current =>
        Disk.FindLinkTarget(Paths.Current) is { } folder && Directory.Exists(folder) ? new Release(folder) : null;

    public string Version => Files.Read(Path.Combine(Folder, VersionFile)).Trim();

    /// <summary>The script that starts this program of the release.</summary>
    public string Launcher => Path.Combine(Folder, "server");

    public string Runtime => Path.Combine(Folder, "dotnet");

    public string RuntimeVersion => Path.GetFileName(Directory.GetDirectories(Path.Combine(Runtime, "shared", "Microsoft.NETCore.App"))[0]);

    /// <summary>The day on which the archive was built; null if the release doesn't record it.</summary>
    public DateOnly? Built =>
        DateOnly.TryParse(Files.Read(Path.Combine(Folder, "programs", ServerProgram, "built")), CultureInfo.InvariantCulture, out var day)
            ? day
            : null;

    /// <summary>The release that this one has replaced; null if its programs are gone.</summary>
    public Release? Previous => Disk.FindLinkTarget(PreviousLink) is { } folder && Directory.Exists(folder) ? new Release(folder) : null;

    private string PreviousLink => Path.Combine(Folder, "previous");

    /// <summary>Copies an archive or its extracted folder to <see cref="Paths.Versions"/>, unless that has the same programs.</summary>
    public static async Task<Release> AddAsync(string archive, CancellationToken cancellationToken)
    {
        archive = Path.GetFullPath(archive);
        if (!Path.Exists(archive))
            throw new OperationException($"{archive} doesn't exist. Name a file such as productplatform-<version>-linux-x64.tar.gz.");
        if (Directory.Exists(archive) && Directory.Exists(new Release(archive).GetInstalledFolder()))
            return new Release(new Release(archive).GetInstalledFolder());
        if (Disk.Find(Paths.Versions).AvailableFreeSpace < RequiredBytes)
        {
            throw new OperationException(
                $"A version needs {RequiredBytes / Disk.Mebibyte} MiB in {Paths.Versions}. Make room on that disk."
            );
        }

        var draft = new Release($"{Paths.Versions}/.unfinished");
        Disk.DeleteFolder(draft.Folder);
        Directory.CreateDirectory(draft.Folder);
        try
        {
            await CopyAsync(archive, draft.Folder, cancellationToken);
            var release = new Release(draft.GetInstalledFolder());
            if (!Directory.Exists(release.Folder))
                Directory.Move(draft.Folder, release.Folder);
            return release;
        }
        finally
        {
            Disk.DeleteFolder(draft.Folder);
        }
    }

    /// <summary>Lets this release write its units and Caddy's configuration. It restarts no service.</summary>
    public Task ConfigureAsync(CancellationToken cancellationToken) => Tool.Create(Launcher, ConfigureCommand).RunAsync(cancellationToken);

    public Task SetPreviousAsync(Release previous) => Files.LinkAsync(PreviousLink, previous.Folder);

    public void ForgetPrevious() => File.Delete(PreviousLink);

    /// <summary>Deletes the other versions, except the previous one, and that of this process, which can still load libraries.</summary>
    public void DeleteOthers()
    {
        foreach (var folder in Directory.GetDirectories(Paths.Versions).Except([Folder, Own.Folder, Previous?.Folder ?? Folder]))
            Disk.DeleteFolder(folder);
    }

    public string GetProgram(Service service) => Path.Combine(Folder, "programs", service.Program, service.Program);

    private static async Task CopyAsync(string archive, string target, CancellationToken cancellationToken)
    {
        try
        {
            string[] members = ["--wildcards", "--no-wildcards-match-slash", .. Parts.Select(part => $"*/{part}")];
            var copy = Directory.Exists(archive)
                ? Tool.Create("cp", ["--archive", "--no-preserve=ownership", "--parents", .. Parts, target]).WithWorkingDirectory(archive)
                : Tool.Create(
                    "tar",
                    ["--extract", "--file", archive, "--directory", target, "--strip-components=1", "--no-same-owner", .. members]
                );
            await copy.RunAsync(cancellationToken);
        }
        catch (OperationException exception)
        {
            throw new OperationException(
                $"{archive} is not a complete archive of a version that has the command 'install'. Nothing was changed. {exception.Message}",
                exception
            );
        }

        await Tool.Create("chmod", "--recursive", "u=rwX,go=rX", target).RunAsync(cancellationToken);
        await Tool.Create("sync", "--file-system", target).RunAsync(cancellationToken);
    }

    /// <summary>The name has a hash of the programs, because two builds can have the same version.</summary>
    private string GetInstalledFolder()
    {
        if (Parts.FirstOrDefault(part => !Path.Exists(Path.Combine(Folder, part))) is { } missing)
            throw new OperationException($"{Folder} is not an extracted archive: {missing} is missing. deploy/archive/build creates one.");

        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        var files = Parts
            .Where(part => part.StartsWith("programs/", StringComparison.Ordinal))
            .SelectMany(part =>
                Directory.GetFiles(Path.Combine(Folder, part), "*", SearchOption.AllDirectories).Order(StringComparer.Ordinal)
            );
        foreach (var file in files)
        {
            using var stream = File.OpenRead(file);
            hash.AppendData(SHA256.HashData(stream));
        }

        var version = string.Concat(Version.Select(letter => char.IsAsciiLetterOrDigit(letter) || letter == '.' ? letter : '-'));
        return $"{Paths.Versions}/{version}-{Convert.ToHexStringLower(hash.GetHashAndReset())[..8]}";
    }
}
