namespace Admin.Application.SignIn;

/// <summary>Where an attempt to sign in or to prove an identity comes from.</summary>
/// <param name="Address">The IP address.</param>
/// <param name="Browser">The browser's description of itself, which the list of sessions shows.</param>
/// <param name="Device">Null if no user has signed in with this browser.</param>
public sealed record SignInClient(string Address, string Browser, KnownDevice? Device)
{
    /// <summary>Returns the ID of the browser if this user has signed in with it; otherwise null.</summary>
    internal string? FindDevice(int userId) => Device is not null && Device.Users.Contains(userId) ? Device.Id : null;
}

/// <summary>A browser, and the IDs of the users who have signed in with it. The last user comes last.</summary>
public sealed record KnownDevice(string Id, IReadOnlyList<int> Users);
