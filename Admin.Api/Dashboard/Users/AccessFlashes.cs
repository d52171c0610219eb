namespace Admin.Api.Dashboard.Users;

/// <summary>The messages that the page of a user and "My account" share.</summary>
internal static class AccessFlashes
{
    internal static Flash SessionsEnded(int count) =>
        count > 0
            ? Flash.Done(Counted(count, "The session was ended.", "{0} sessions were ended."))
            : Flash.Warn(T("That session has already ended."));

    internal static Flash Disconnected(bool wasConnected) =>
        wasConnected
            ? Flash.Done(T("The account was disconnected. Its other sessions have ended."))
            : Flash.Warn(T("The account is already disconnected."));
}
