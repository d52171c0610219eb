using Admin.Application.Users;

namespace Admin.Application.SignIn;

/// <summary>The outcome of a sign-in with the provider. It has either a ticket or a refusal.</summary>
/// <param name="Account">For <see cref="ProviderRefusal.NotConnected"/>, the account with the same address or user name.</param>
public sealed record ProviderOutcome(SignInTicket? Ticket, ProviderRefusal? Refusal, User? Account);

/// <summary>Signs in the people whom the OpenID Connect provider has identified.</summary>
public sealed class ProviderOperations(
    ProviderAccounts accounts,
    ProviderLogins logins,
    SessionStarter starter,
    SignInMetrics metrics,
    AuditLog audit
)
{
    /// <param name="identity">A person from a response of the provider that the caller has validated.</param>
    public async Task<ProviderOutcome> SignInAsync(SignInClient client, ProviderIdentity identity, CancellationToken cancellationToken)
    {
        var (user, refusal) = await accounts.FindOrAddAsync(identity, client.Address, cancellationToken);
        if (refusal is null)
        {
            var ticket = await starter.StartAsync(client, user!, SignInProof.Provider, cancellationToken, identity.Issuer);
            return new ProviderOutcome(ticket, Refusal: null, user);
        }

        metrics.Refused(refusal.Value);
        await audit.WriteAsync(
            AuditKind.SignInRefused,
            identity.Label,
            client.Address,
            AuditText.FromUser(identity.Label),
            AuditText.FromList(refusal.Value.ToString(), AuditPhrase.ProviderPerson.With(identity.Subject, identity.Issuer)),
            CancellationToken.None
        );
        return new ProviderOutcome(Ticket: null, refusal, user);
    }

    /// <summary>Connects the actor's account with a person whom the provider has identified in the actor's browser.</summary>
    /// <returns>False if the account already has a person at this provider.</returns>
    public async Task<bool> ConnectAsync(Actor actor, string issuer, string subject, CancellationToken cancellationToken) =>
        (await logins.ConnectAsync(actor.Id, issuer, subject, actor.Address, cancellationToken)).Succeeded;
}
