using Admin.Application.SignIn;

namespace Admin.Api.Dashboard.SecondFactor;

/// <summary>Removes the second factor of a colleague, who must not have more permissions than the signed-in user.</summary>
[Authorize(Policy = Permissions.ChangeUsers)]
internal sealed class ResetModel(AdminDbContext db, CredentialOperations credentials, DeviceCookie devices)
    : SecondFactorPage(credentials, devices)
{
    internal User Colleague { get; private set; } = null!;

    protected override bool IsAvailable => true;

    public async Task<IActionResult> OnGetAsync([FromRoute] int id, CancellationToken cancellationToken)
    {
        if (id == Account.Id)
            return RedirectToPage("/Account");
        if (await db.Users.AsNoTracking().SingleOrDefaultAsync(user => user.Id == id, cancellationToken) is not { } colleague)
            return NotFound();
        if (this.Actor.IsOutrankedBy(await UserRights.ReadAsync(db, colleague, cancellationToken)))
            return Forbid();

        Colleague = colleague;
        return colleague.HasSecondFactor ? Page() : RedirectToPage("/Users/Change", new { id });
    }

    [WithoutTransaction]
    public async Task<IActionResult> OnPostAsync([FromRoute] int id, CancellationToken cancellationToken)
    {
        if (await OnGetAsync(id, cancellationToken) is var elsewhere and not PageResult)
            return elsewhere;
        if (!ModelState.Accept(await Credentials.ResetSecondFactorAsync(this.Actor, Proof, id, cancellationToken)))
            return Page();

        TempData.Add(Flash.Done(T("The second factor of {0} was removed."), Colleague.Label));
        return RedirectToPage("/Users/Change", new { id });
    }
}
