namespace Admin.Data.Auth;

/// <summary>How the user of a session has proved the identity. The database stores the names.</summary>
public enum SignInProof
{
    /// <summary>A password or a link, without a second factor.</summary>
    Password,
    AppCode,
    RecoveryCode,

    /// <summary>A sign-in at the OpenID Connect provider.</summary>
    Provider,
}

/// <summary>A session of a signed-in user. A cookie is valid only while its row exists.</summary>
public sealed class UserSession
{
    /// <summary>The SHA-256 hash, in base64url, of the random key in the cookie.</summary>
    public required string Id { get; init; }
    public int UserId { get; init; }

    /// <summary>The user's security stamp at sign-in. The session ends when it changes, for example with a new password.</summary>
    public required string Stamp { get; set; }

    /// <summary>Null if an earlier version has started the session.</summary>
    public SignInProof? Proof { get; init; }

    /// <summary>The key for an authenticator app that this session was shown and hasn't confirmed yet.</summary>
    public string? OfferedKey { get; init; }
    public DateTime StartedAt { get; init; }

    /// <summary>The time of the last request in UTC, accurate to the minute.</summary>
    public DateTime LastSeenAt { get; set; }

    /// <summary>The client's IP address at sign-in.</summary>
    public required string Address { get; init; }

    /// <summary>The <c>User-Agent</c> header of the browser.</summary>
    public required string Browser { get; init; }
}
