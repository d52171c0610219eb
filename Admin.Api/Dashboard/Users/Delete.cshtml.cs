namespace Admin.Api.Dashboard.Users;

[Authorize(Policy = Permissions.DeleteUsers)]
internal sealed class DeleteModel(AdminDbContext db, UserOperations users) : AccountPage
{
    internal int Sessions { get; private set; }
    internal int Tokens { get; private set; }

    /// <summary>Users cannot delete themselves, or users with more permissions.</summary>
    public async Task<IActionResult> OnGetAsync([FromRoute] int id, CancellationToken cancellationToken)
    {
        if (id == User.Id())
            return Forbid();
        if (await LoadAsync(db, id, cancellationToken) is { } refusal)
            return refusal;

        Sessions = await db.Sessions.CountAsync(session => session.UserId == id, cancellationToken);
        Tokens = await db.ApiTokens.CountAsync(token => token.OwnerId == id && token.RevokedAt == null, cancellationToken);
        return Page();
    }

    public async Task<IActionResult> OnPostAsync([FromRoute] int id, CancellationToken cancellationToken)
    {
        if (ModelState.Accept(await users.DeleteAsync(this.Actor, id, cancellationToken)) is not { } deleted)
            return await OnGetAsync(id, cancellationToken);

        TempData.Add(Flash.Done(T("The user {0} was deleted."), deleted.Label));
        return RedirectToPage("/Users/Index");
    }
}
