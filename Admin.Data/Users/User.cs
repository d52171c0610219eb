namespace Admin.Data.Users;

/// <summary>A user of the platform. Only active staff members can sign in, with a password or an OpenID Connect provider.</summary>
public sealed class User : IdentityUser<int>
{
    public const int NameLength = 150;
    public const int EmailLength = 254;
    internal const int AuthenticatorKeyLength = 64;

    /// <summary>The domain of the addresses for imported users without one. Mail to it can't be delivered (RFC 2606).</summary>
    internal const string PlaceholderDomain = "import.invalid";

    public required string Name { get; set; }

    /// <summary>Whether the user can sign in to the dashboard.</summary>
    public bool IsStaff { get; set; }
    public bool IsSuperuser { get; set; }

    /// <summary>Whether the account is active. Users of inactive accounts can't sign in.</summary>
    public bool IsActive { get; set; } = true;

    /// <summary>The hash of the setting <c>admin-password</c> when it was last applied to this account; null for other accounts.</summary>
    public string? InitialPasswordHash { get; set; }

    /// <summary>The key of the user's authenticator app in Base32; null without a second factor.</summary>
    public string? AuthenticatorKey { get; set; }

    /// <summary>The ISO 639-1 code of the dashboard's language; null for that of the browser.</summary>
    public string? Language { get; set; }

    /// <summary>The IANA name of the dashboard's time zone; null for that of the shop.</summary>
    public string? TimeZone { get; set; }
    public DateTime? LastLogin { get; set; }
    public DateTime DateJoined { get; set; }
    public ICollection<Group> Groups { get; } = [];

    /// <summary>The permissions of the user in addition to those of the groups.</summary>
    public ICollection<UserGrant> Permissions { get; } = [];

    /// <summary>The user name or, if the user has none, the email address.</summary>
    public string Label => UserName ?? Email ?? Name;

    public bool HasSecondFactor => AuthenticatorKey is not null;

    public bool CanReceiveMail => Email?.EndsWith($"@{PlaceholderDomain}", StringComparison.OrdinalIgnoreCase) == false;

    /// <summary>Returns an email address without the characters that user names can't have.</summary>
    public static string? ToUserName(string? email) =>
        email is null ? null : string.Concat(email.Trim().Where(sign => char.IsAsciiLetterOrDigit(sign) || "@.+-_".Contains(sign)));
}
