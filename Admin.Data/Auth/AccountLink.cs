namespace Admin.Data.Auth;

public enum AccountLinkKind
{
    /// <summary>Lets the user choose a password, for an invitation or a forgotten password.</summary>
    NewPassword,

    /// <summary>Signs the user in. The AppHost shows it on its console.</summary>
    SignIn,
}

/// <summary>A link that a user can open once to get access to an account.</summary>
public sealed class AccountLink
{
    public int Id { get; private set; }

    /// <summary>The SHA-256 hash of the key in the link.</summary>
    public required byte[] Hash { get; init; }
    public AccountLinkKind Kind { get; init; }
    public int UserId { get; init; }
    public User? User { get; init; }
    public DateTime ExpiresAt { get; init; }

    /// <summary>The hash of the account's state for which the link is valid. A link without it doesn't work until <c>migrate</c> has added it.</summary>
    public byte[]? AccountHash { get; init; }

    /// <summary>The only environment in which a sign-in link works; null means Development.</summary>
    public string? Environment { get; init; }
}
