namespace Admin.Application.Access;

/// <summary>The user or program that calls an operation.</summary>
/// <param name="Id">The ID of the user; 0 for a caller without an account.</param>
/// <param name="Name">The name in the history and in the audit log.</param>
/// <param name="Address">The IP address for the audit log.</param>
public sealed record Actor(int Id, string Name, string? Address, UserRights Rights)
{
    /// <summary>Whether the user has confirmed that a change may reduce her own rights.</summary>
    public bool AcceptsLossOfRights { get; init; }

    public bool Can(string permission) => Rights.Can(permission);

    /// <summary>A person's change is undone only by that person. A program can't open the dashboard, so staff do it instead.</summary>
    public bool MayUndoChangesOf(string author) => author == Name || ProgramNames.Contains(author);

    /// <exception cref="ForbiddenException">The actor lacks the permission.</exception>
    public void Require(string permission)
    {
        if (!Can(permission))
            throw new ForbiddenException();
    }
}

/// <summary>The names under which the history records the clients of the API.</summary>
public static class ProgramNames
{
    public const string WithoutToken = "api";

    private const string TokenPrefix = "token: ";

    public static string FromToken(string name) => TokenPrefix + name;

    public static bool Contains(string name) => name == WithoutToken || name.StartsWith(TokenPrefix, StringComparison.Ordinal);
}

/// <summary>The actor may not do this. The operation has saved nothing.</summary>
public sealed class ForbiddenException(string message = "The caller lacks a permission for this operation.") : Exception(message);
