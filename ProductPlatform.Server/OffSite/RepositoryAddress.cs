using System.Text.RegularExpressions;

namespace ProductPlatform.Server.OffSite;

internal enum RepositoryKind
{
    Bucket,
    Sftp,
    Folder,
}

/// <summary>The place of the off-site backups.</summary>
/// <param name="Text">The address as restic reads it. It has no secret.</param>
internal sealed partial record RepositoryAddress(RepositoryKind Kind, string Text)
{
    public const string Forms = "s3:https://s3.example.com/bucket, sftp:user@example.com:folder or /mnt/folder";

    private const RegexOptions Named = RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase | RegexOptions.CultureInvariant;
    private const string Account = @"(?<account>([a-z0-9_][a-z0-9_.-]*@)?[a-z0-9][a-z0-9.-]*)";

    /// <summary>The arguments with which <c>ssh</c> reaches an SFTP server.</summary>
    public string? SshTarget { get; private init; }

    /// <exception cref="OperationException">The text is no address. The message doesn't quote it, because it can contain a password.</exception>
    public static RepositoryAddress Parse(string text)
    {
        text = text.Trim().TrimEnd('/');
        if (Bucket().Match(text) is { Success: true, Groups: var bucket })
        {
            var scheme = bucket["plain"].Success ? "http" : "https";
            return new(RepositoryKind.Bucket, $"s3:{scheme}://{bucket["host"].Value.ToLowerInvariant()}/{bucket["path"]}");
        }

        if (Sftp().Match(text) is { Success: true, Groups: var sftp })
        {
            var port = sftp["port"].Success ? $"-p {sftp["port"]} " : "";
            return new(RepositoryKind.Sftp, $"sftp:{sftp["rest"]}") { SshTarget = $"{port}{sftp["account"]}" };
        }

        return Folder().Match(text) is { Success: true, Groups: var folder }
            ? new(RepositoryKind.Folder, folder["path"].Value)
            : throw new OperationException(
                $"This is not the address of a repository. Write it like {Forms}. Leave out keys and passwords: the command asks for them."
            );
    }

    /// <summary>
    /// The host needs a dot or a port, because other programs begin an address with the bucket, as in <c>s3://bucket/folder</c>.
    /// </summary>
    [GeneratedRegex(
        @"^((s3:)?(https|(?<plain>http))://|s3:(//)?)(?<host>[a-z0-9-]+(\.[a-z0-9-]+)+(:\d+)?|[a-z0-9-]+:\d+)/(?<path>[\w.-]{3,}(/[^\s?#]+)?)$",
        Named,
        matchTimeoutMilliseconds: 1000
    )]
    private static partial Regex Bucket();

    [GeneratedRegex($@"^sftp:(?<rest>(//{Account}(:(?<port>\d{{1,5}}))?/|{Account}:)[^@\n]+)$", Named, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Sftp();

    [GeneratedRegex("^(local:)?(?<path>/.+)$", Named, matchTimeoutMilliseconds: 1000)]
    private static partial Regex Folder();
}
