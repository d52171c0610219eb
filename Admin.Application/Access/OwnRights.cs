namespace Admin.Application.Access;

/// <summary>Users can grant only the rights that they have, so they can't undo the loss of one. Such a change needs a confirmation.</summary>
public static class OwnRights
{
    /// <summary>The field of the error that asks for <see cref="Actor.AcceptsLossOfRights"/>.</summary>
    public const string Field = "giveUp";

    /// <summary>Runs a change in a transaction, and rolls it back if the actor would lose a right without having accepted that.</summary>
    internal static Task<OperationResult<TValue>> ChangeRightsAsync<TValue>(
        this AdminDbContext db,
        Actor actor,
        Func<CancellationToken, Task<OperationResult<TValue>>> change,
        CancellationToken cancellationToken
    )
        where TValue : class =>
        db.InTransactionAsync(
            async token =>
            {
                var before = await ReadAsync(db, actor, token);
                var result = await change(token);
                if (result.Value is null || actor.AcceptsLossOfRights || !IsLoss(before, await ReadAsync(db, actor, token)))
                    return result;

                return new InputErrors().Add(
                    Field,
                    T(
                        "You would lose permissions, and only a colleague could give them back. To continue, tick the box below and save again."
                    )
                );
            },
            cancellationToken,
            commitsIf: result => result.Value is not null
        );

    /// <returns>Null if the actor can't sign in.</returns>
    private static async Task<UserRights?> ReadAsync(AdminDbContext db, Actor actor, CancellationToken cancellationToken)
    {
        var account = await db
            .Users.AsNoTracking()
            .SingleOrDefaultAsync(user => user.Id == actor.Id && user.IsActive && user.IsStaff, cancellationToken);
        return account is null ? null : await UserRights.ReadAsync(db, account, cancellationToken);
    }

    private static bool IsLoss(UserRights? before, UserRights? after) => before is not null && after?.Includes(before) != true;
}
