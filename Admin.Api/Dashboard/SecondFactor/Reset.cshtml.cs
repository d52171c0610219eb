using Admin.Api.Dashboard.SignIn;

namespace Admin.Api.Dashboard.SecondFactor;

/// <summary>Removes the second factor of a colleague, who must not have more permissions than the signed-in user.</summary>
[Authorize(Policy = Permissions.ChangeUsers)]
internal sealed class ResetModel(
    AdminDbContext db,
    Accounts accounts,
    CredentialCheck credentials,
    SecondFactors factors,
    Sessions sessions,
    SignInFailures failures,
    UserManager<User> users,
    AuditLog audit
) : SecondFactorPage(db, accounts, credentials)
{
    internal User Colleague { get; private set; } = null!;

    protected override bool IsAvailable => true;

    public async Task<IActionResult> OnGetAsync([FromRoute] int id, CancellationToken cancellationToken)
    {
        if (id == Account.Id)
            return RedirectToPage("/Account");
        if (await Db.Users.AsNoTracking().SingleOrDefaultAsync(user => user.Id == id, cancellationToken) is not { } colleague)
            return NotFound();
        if (!await MayChangeAsync(colleague, cancellationToken))
            return Forbid();

        Colleague = colleague;
        return colleague.HasSecondFactor ? Page() : RedirectToPage("/Users/Change", new { id });
    }

    [WithoutTransaction]
    public async Task<IActionResult> OnPostAsync([FromRoute] int id, CancellationToken cancellationToken)
    {
        if (await OnGetAsync(id, cancellationToken) is var elsewhere and not PageResult)
            return elsewhere;
        if (!await TryChangeAsync(_ => RemoveAsync(id, cancellationToken)))
            return Page();

        TempData.Add(Flash.Done(T("The second factor of {0} was removed."), Colleague.Label));
        return RedirectToPage("/Users/Change", new { id });
    }

    private async Task<bool> MayChangeAsync(User colleague, CancellationToken cancellationToken) =>
        User.Rights().Includes(await UserRights.ReadAsync(Db, colleague, cancellationToken));

    private async Task<IdentityResult> RemoveAsync(int id, CancellationToken cancellationToken)
    {
        var colleague = await Db.Users.SingleOrDefaultAsync(user => user.Id == id, cancellationToken);
        if (colleague is null || !await MayChangeAsync(colleague, cancellationToken))
            return IdentityResult.Failed(new IdentityError { Code = "", Description = T("Nothing was changed.") });

        // The colleague has probably tried several codes before asking for help.
        await failures.ResetAllAsync(users.NormalizeName(colleague.Label), cancellationToken);
        await sessions.EndAllAsync(id, cancellationToken);
        audit.Add(HttpContext, AuditKind.UserChanged, AuditText.FromUser(colleague.Label), AuditPhrase.SecondFactorRemoved);
        return await factors.RemoveAsync(colleague, cancellationToken);
    }
}
