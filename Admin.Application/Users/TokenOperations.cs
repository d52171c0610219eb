namespace Admin.Application.Users;

/// <param name="Key">The key, which can't be read again.</param>
public sealed record AddedToken(ApiToken Token, string Key);

/// <summary>Adds and revokes API tokens.</summary>
public sealed class TokenOperations(AdminDbContext db, ApiTokens tokens, AuditLog audit, TimeProvider time)
{
    /// <summary>The numbers of days for which a token can be valid. With 0, it never expires.</summary>
    public static readonly IReadOnlyList<int> Lifetimes = [30, 90, 365, 0];

    /// <summary>Adds a token that belongs to the actor.</summary>
    /// <param name="days">One of <see cref="Lifetimes"/>.</param>
    public async Task<OperationResult<AddedToken>> AddAsync(
        Actor actor,
        string? name,
        IReadOnlyList<string> scopeNames,
        int days,
        CancellationToken cancellationToken
    )
    {
        actor.Require(Permissions.AddTokens);
        var scopes = Scopes.All.Where(scope => scopeNames.Contains(scope.Name)).ToList();
        actor.RequireCanGrant(UserRights.From(scopes.SelectMany(scope => scope.RequiredPermissions)));

        var errors = new InputErrors();
        name = errors.CheckText("name", T("Name"), name, ApiToken.NameLength);
        if (scopes.Count == 0 || scopes.Count != scopeNames.Distinct().Count())
            errors.Add("", T("Choose at least one of the scopes."));
        if (!Lifetimes.Contains(days))
            errors.Add("", T("Choose one of the times after which the token expires."));
        if (!errors.IsEmpty)
            return errors;

        DateTime? expiresAt = days == 0 ? null : time.GetUtcNow().UtcDateTime.AddDays(days);
        return await db.InTransactionAsync(
            async token =>
            {
                var (added, key) = tokens.Add(name!, scopes.Select(scope => scope.Name), actor.Id, expiresAt);
                audit.Add(actor, AuditKind.TokenAdded, AuditPhrase.Token.With(name), added.Scopes);
                await db.SaveChangesAsync(token);
                return new AddedToken(added, key);
            },
            cancellationToken
        );
    }

    /// <returns>The revoked token; null if it doesn't exist.</returns>
    public Task<ApiToken?> RevokeAsync(Actor actor, int id, CancellationToken cancellationToken)
    {
        actor.Require(Permissions.DeleteTokens);
        return db.InTransactionAsync(
            async token =>
            {
                if (await db.ApiTokens.SingleOrDefaultAsync(found => found.Id == id, token) is not { } revoked)
                    return null;

                tokens.Revoke(revoked);
                audit.Add(actor, AuditKind.TokenRevoked, AuditPhrase.Token.With(revoked.Name));
                await db.SaveChangesAsync(token);
                return revoked;
            },
            cancellationToken
        );
    }
}
