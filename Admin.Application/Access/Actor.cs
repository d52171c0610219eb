namespace Admin.Application.Access;

/// <summary>The user or program that calls an operation.</summary>
/// <param name="Id">The ID of the user; 0 for a caller without an account.</param>
/// <param name="Name">The name in the history and in the audit log.</param>
/// <param name="Address">The IP address for the audit log.</param>
public sealed record Actor(int Id, string Name, string? Address, UserRights Rights)
{
    public bool Can(string permission) => Rights.Can(permission);

    /// <exception cref="ForbiddenException">The actor lacks the permission.</exception>
    public void Require(string permission)
    {
        if (!Can(permission))
            throw new ForbiddenException();
    }
}

/// <summary>The actor may not do this. The operation has saved nothing.</summary>
public sealed class ForbiddenException(string message = "The caller lacks a permission for this operation.") : Exception(message);
