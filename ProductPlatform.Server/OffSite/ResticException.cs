using System.Text.RegularExpressions;

namespace ProductPlatform.Server.OffSite;

internal enum ResticCause
{
    Other,
    WrongPassword,
    Locked,
    LocalDiskFull,
    Full,
    Undeletable,
    Denied,
    Missing,
    Unreachable,
}

/// <summary>
/// A failure of restic. The first line of the message, which <c>status</c> shows, has the cause, the remedy and restic's reason.
/// </summary>
internal sealed partial class ResticException(ResticCause cause, RepositoryAddress address, string reason, string rest = "")
    : OperationException($"{Explain(cause, address)}{(reason is "" ? "" : $" (restic: {reason})")}\n{Programs.GetEnd(rest)}".TrimEnd())
{
    public ResticCause Cause => cause;

    /// <summary>Reads the output, because only restic 0.17 and later have an exit code for each cause.</summary>
    public static ResticCause FindCause(string output)
    {
        var found = Causes().Matches(output).SelectMany(match => match.Groups.Values.Skip(1).Where(group => group.Success));
        return found.Select(group => Enum.Parse<ResticCause>(group.Name)).DefaultIfEmpty().Min();
    }

    private static string Explain(ResticCause cause, RepositoryAddress address) =>
        (cause, address.Kind) switch
        {
            (ResticCause.WrongPassword, _) =>
                $"The password doesn't open the copies in {address.Text}. Use the one that 'copies set' has shown.",
            (ResticCause.Locked, _) =>
                $"Another run has locked {address.Text}. If that run was killed, its lock ends after 30 minutes. Repeat the command then.",
            (ResticCause.LocalDiskFull, _) => "The disk of this server is full. Make room on it.",
            (ResticCause.Full, _) => $"{address.Text} is full. Raise its limit, or make room there.",
            (ResticCause.Undeletable, _) =>
                $"{address.Text} refuses to delete files. Allow the key or the account to delete there, and turn off a lock of its files.",
            (ResticCause.Denied, RepositoryKind.Folder) => $"root can't use {address.Text}. Check how it is mounted.",
            (ResticCause.Denied, _) =>
                $"{address.Text} refuses the key or the account. Check its spelling, and that it may read, write and delete there.",
            (ResticCause.Missing, RepositoryKind.Folder) => $"{address.Text} has no copies. Check its name, and that its disk is mounted.",
            (ResticCause.Missing, _) => $"{address.Text} has no copies. Check the address.",
            (ResticCause.Unreachable, RepositoryKind.Sftp) =>
                $"{address.Text} can't be reached, or refuses the sign-in. Check its host, port, user and password.",
            (ResticCause.Unreachable, _) => $"{address.Text} can't be reached. Check the address, and the status of its provider.",
            _ => $"restic has failed with {address.Text}.",
        };

    [GeneratedRegex(
        """
            (?<WrongPassword>wrong\ password)
            | (?<Locked>already\ locked)
            | (?<LocalDiskFull>restic-temp.*no\ space\ left)
            | (?<Full>no\ space\ left|quota|minimum\ free|cap\ exceeded|insufficient\ storage)
            | (?<Undeletable>Remove\(<.*(denied|forbidden|not\ permitted|not\ authorized|not\ entitled|unauthorized)|unable\ to\ remove\ \S+\ from)
            # After a refusal, the SFTP client of restic tries to delete a folder of that name, and reports only this second error.
            | (?<Undeletable>Remove\(<.*file\ does\ not\ exist)
            | (?<Denied>access\ ?key|signature\ we\ calculated|access\ ?denied|(?<!connect:\ )permission\ denied|forbidden|read-only\ file\ system)
            | (?<Missing>(<config/>|open\ config\ file).*((bucket|key|file)\ does\ not\ exist|no\ such\ file))
            | (?<Unreachable>dial\ tcp|timeout|timed\ out|connection\ re|sftp\ session|x509:|tls:|response\ to\ https)
            """,
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture | RegexOptions.IgnorePatternWhitespace,
        matchTimeoutMilliseconds: 1000
    )]
    private static partial Regex Causes();
}
