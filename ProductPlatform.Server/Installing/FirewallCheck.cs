namespace ProductPlatform.Server.Installing;

/// <summary>Checks ufw, which many providers turn on in their images. No connection from this machine would show what it blocks.</summary>
internal static class FirewallCheck
{
    public static async Task<string?> FindProblemAsync(CancellationToken cancellationToken) =>
        FindProblem(await Tool.Create("ufw", "status", "verbose").TryRunAsync(cancellationToken) ?? "");

    /// <param name="status">The output of <c>ufw status verbose</c>. A rule begins with its ports, such as <c>80,443/tcp</c>.</param>
    internal static string? FindProblem(string status)
    {
        if (!status.StartsWith("Status: active", StringComparison.Ordinal) || status.Contains("allow (incoming)", StringComparison.Ordinal))
            return null;

        var allowed = status
            .Split('\n')
            .Where(line => line.Contains("ALLOW IN", StringComparison.Ordinal))
            .SelectMany(line => line[..line.IndexOf("ALLOW IN", StringComparison.Ordinal)].Split([' ', ',', '/']))
            .ToHashSet();
        return allowed.Contains("Anywhere") || allowed.IsSupersetOf(["80", "443"])
            ? null
            : "The firewall ufw blocks the ports 80 and 443. Open them: sudo ufw allow 80,443/tcp";
    }
}
