namespace Admin.Api.Mail;

/// <summary>Sends links with which users choose a password, in the language of the request.</summary>
internal static class PasswordMail
{
    /// <summary>Sends a link that an administrator has created.</summary>
    /// <inheritdoc cref="Mailer.TrySendAsync" path="/returns"/>
    internal static Task<MailFailure?> TrySendInvitationAsync(this Mailer mailer, User user, string link) =>
        mailer.TrySendAsync(
            user,
            user.PasswordHash is null
                ? T("Your account for the ProductPlatform dashboard")
                : T("Your new password for the ProductPlatform dashboard"),
            Write(user, link, T("The link works once, within {0} days.", AccountLinks.Lifetime.Days))
        );

    /// <summary>Sends a link that somebody has asked for on the sign-in page.</summary>
    /// <inheritdoc cref="Mailer.TrySendAsync" path="/returns"/>
    internal static Task<MailFailure?> TrySendForgottenAsync(this Mailer mailer, User user, string link) =>
        mailer.TrySendAsync(
            user,
            T("Your new password for the ProductPlatform dashboard"),
            Write(
                user,
                link,
                $"{T("The link works once, within an hour.")} {T("If you did not ask for it, ignore this mail. Your password stays the same.")}"
            )
        );

    private static string Write(User user, string link, string end) =>
        $"""
            {T("Hello {0}. You sign in with the user name {1}.", user.Name, user.Label)}
            {T("Choose your password here:")}

            {link}

            {end}

            """;
}
