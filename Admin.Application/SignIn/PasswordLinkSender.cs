using Admin.Application.Mail;
using Admin.Data.Shop;

namespace Admin.Application.SignIn;

internal sealed partial class PasswordLinkSender(
    AdminDbContext db,
    UserManager<User> users,
    AccountLinks links,
    AuditLog audit,
    Mailer mailer,
    ShopStore shop,
    ILogger<PasswordLinkSender> logger
)
{
    /// <summary>Creates a link and returns its key; null if the account gets none.</summary>
    internal async Task<string?> CreateAsync(PasswordLinkRequest request)
    {
        var user = await users.FindByNameAsync(request.Name) ?? await db.Users.SingleOrDefaultAsync(found => found.Email == request.Name);
        var refusal =
            user is null ? AuditPhrase.NoSuchAccount
            : !user.IsActive ? AuditPhrase.NotActive
            : !user.IsStaff ? AuditPhrase.NotStaff
            : user.PasswordHash is null && await db.Set<IdentityUserLogin<int>>().AnyAsync(login => login.UserId == user.Id)
                ? AuditPhrase.UsesProvider
            : !user.CanReceiveMail ? AuditPhrase.NoEmail
            : !await links.CanRequestAsync(user.Id, CancellationToken.None) ? AuditPhrase.TooManyLinks
            : null;
        if (refusal is not null || user is null)
        {
            await audit.WriteRefusalAsync(user, request.Address, AuditPhrase.Labeled.With(AuditPhrase.ForgottenLinkRefused, refusal!));
            return null;
        }

        return await links.RequestAsync(user, request.Address, CancellationToken.None);
    }

    /// <summary>Sends a link unless it has ended meanwhile.</summary>
    /// <returns>Whether the caller should try again later.</returns>
    internal async Task<bool> SendAsync(PasswordLinkRequest request, string key, bool isLastAttempt)
    {
        if (await links.FindAsync(key, CancellationToken.None) is not { } link)
            return false;

        var identity = await shop.ReadAsync(CancellationToken.None);
        if (await mailer.TrySendForgottenAsync(link.User!, $"{request.Page}?key={key}", identity.Name) is not { } failure)
            return false;
        if (failure.IsTemporary && !isLastAttempt)
            return true;

        // A link that wasn't sent doesn't count towards the limit.
        await links.DeleteAsync(key, CancellationToken.None);
        Log.GivenUp(logger, link.UserId, failure.Fault);
        return false;
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Error, "The link for the forgotten password of user {Id} was not sent ({Fault}). The user must ask again.")]
        internal static partial void GivenUp(ILogger logger, int id, MailFault fault);
    }
}
