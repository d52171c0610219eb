using System.Security.Cryptography;
using System.Text.Json.Serialization;
using ProductPlatform.Processes.CommandLine;

namespace ProductPlatform.Server.OffSite;

/// <summary>All that opens a repository.</summary>
/// <param name="Password">Encrypts the off-site backups.</param>
/// <param name="Access">The variables with which restic signs in to the bucket or the SFTP server.</param>
internal sealed record OffSiteKeys(string Repository, string Password, IReadOnlyDictionary<string, string> Access)
{
    public const string PasswordVariable = "RESTIC_PASSWORD";
    public const string KeyVariable = "AWS_ACCESS_KEY_ID";
    public const string SecretVariable = "AWS_SECRET_ACCESS_KEY";
    public const string SftpVariable = "SFTP_PASSWORD";
    public const string RegionVariable = "AWS_DEFAULT_REGION";

    [JsonIgnore]
    public RepositoryAddress Address => RepositoryAddress.Parse(Repository);

    /// <summary>Returns the password and the region, which stay when the owner enters a new key.</summary>
    public OffSiteKeys WithoutSignIn() => this with { Access = Access.Where(variable => variable.Key == RegionVariable).ToDictionary() };

    /// <summary>Takes each key from the operator's variables or from the stored ones, or asks for it.</summary>
    public static async Task<Dictionary<string, string>> AskAccessAsync(
        RepositoryAddress address,
        IReadOnlyDictionary<string, string>? stored,
        CancellationToken cancellationToken
    )
    {
        Dictionary<string, string> access = [];
        if (address.Kind == RepositoryKind.Bucket)
        {
            foreach (var (name, question) in new[] { (KeyVariable, "Access key of the bucket"), (SecretVariable, "Its secret key") })
                access[name] = Find(name) ?? await RequireAsync(question, name, cancellationToken);
            if (Find(RegionVariable) is { } region)
                access[RegionVariable] = region;
        }
        else if (address.Kind == RepositoryKind.Sftp)
        {
            const string question = "Password of the SFTP account (empty for the SSH key of root)";
            access[SftpVariable] = Find(SftpVariable) ?? await ReadAsync(question, cancellationToken);
        }

        return access;

        string? Find(string name) => FindVariable(name) ?? stored?.GetValueOrDefault(name);
    }

    public static Task<string> AskPasswordAsync(CancellationToken cancellationToken) =>
        RequireAsync("Password of the copies", PasswordVariable, cancellationToken);

    /// <summary>Returns the password in the variables that restic reads; null if they have none.</summary>
    public static string? FindGivenPassword() =>
        FindVariable($"{PasswordVariable}_FILE") is { } file ? File.ReadAllText(file).Trim() : FindVariable(PasswordVariable);

    /// <summary>Returns 148 random bits, in characters that can't be confused on paper.</summary>
    public static string CreatePassword() =>
        string.Join('-', Enumerable.Range(0, 6).Select(_ => RandomNumberGenerator.GetString("abcdefghjkmnpqrstuvwxyz23456789", 5)));

    private static string? FindVariable(string name) => Environment.GetEnvironmentVariable(name) is { Length: > 0 } value ? value : null;

    private static async Task<string> RequireAsync(string question, string variable, CancellationToken cancellationToken) =>
        await ReadAsync(question, cancellationToken) is { Length: > 0 } answer
            ? answer
            : throw new OperationException($"The answer is missing. Repeat the command and enter it, or set the variable {variable}.");

    private static async Task<string> ReadAsync(string question, CancellationToken cancellationToken)
    {
        Progress.End();
        // The console can't be canceled.
        var answer = await Task.Run(() => Terminal.AskHidden(question), cancellationToken).WaitAsync(cancellationToken);
        if (Console.IsInputRedirected)
            Console.WriteLine();
        return answer?.Trim() ?? "";
    }
}
