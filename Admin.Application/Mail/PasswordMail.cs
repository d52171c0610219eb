namespace Admin.Application.Mail;

/// <summary>The names of the shop, of the user who sends a link, and of the recipient's role.</summary>
public sealed record Invitation(string Shop, string Sender, string? Role);

/// <summary>Sends links with which users choose a password, in the language of the request.</summary>
public static class PasswordMail
{
    /// <summary>Sends a link that an administrator has created.</summary>
    /// <inheritdoc cref="Mailer.TrySendAsync" path="/returns"/>
    public static Task<MailFailure?> TrySendInvitationAsync(this Mailer mailer, User user, string link, Invitation invitation)
    {
        var (shop, sender, role) = invitation;
        var end = T("The link works once, within {0} days.", AccountLinks.Lifetime.Days);
        if (user.PasswordHash is not null)
            return mailer.TrySendAsync(user, T("Reset your password for {0}", shop), Write(user, link, end));

        var introduction = T("{0} invited you to the dashboard of {1}. Your role: {2}.", sender, shop, role);
        return mailer.TrySendAsync(user, T("{0} invited you to {1}", sender, shop), $"{introduction}\n\n{Write(user, link, end)}");
    }

    /// <summary>Sends a link that somebody has asked for on the sign-in page.</summary>
    /// <inheritdoc cref="Mailer.TrySendAsync" path="/returns"/>
    public static Task<MailFailure?> TrySendForgottenAsync(this Mailer mailer, User user, string link, string shop) =>
        mailer.TrySendAsync(
            user,
            T("Reset your password for {0}", shop),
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
