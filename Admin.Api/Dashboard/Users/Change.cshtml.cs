using Admin.Api.Dashboard.SignIn;

namespace Admin.Api.Dashboard.Users;

[Authorize(Policy = Permissions.ViewUsers)]
internal sealed class ChangeModel(
    AdminDbContext db,
    UserManager<User> users,
    Accounts accounts,
    IdentityErrorDescriber errors,
    Sessions sessions,
    SignInFailures failures,
    ProviderLogins logins,
    AuditLog audit
) : PageModel
{
    [BindProperty]
    public UserForm Form { get; set; } = new();

    [BindProperty]
    public RightsForm Rights { get; set; } = new();

    [BindProperty(Name = "stamp")]
    public string? Stamp { get; set; }

    internal User Account { get; private set; } = null!;
    internal IReadOnlyList<Group> Groups { get; private set; } = [];
    internal IReadOnlyList<UserSession> Open { get; private set; } = [];
    internal SignInState SignIns { get; private set; } = new(0, false);

    internal IReadOnlyList<IdentityUserLogin<int>> Logins { get; private set; } = [];

    /// <summary>The groups that grant each permission to the user.</summary>
    internal ILookup<string, string> FromGroups =>
        Account
            .Groups.SelectMany(group => group.Permissions, (group, grant) => (grant.Permission, group.Name))
            .ToLookup(pair => pair.Permission, pair => pair.Name);

    /// <summary>Whether the viewer can change this user, who must not have more permissions than the viewer.</summary>
    internal bool MayChange { get; private set; }
    internal bool OutranksViewer { get; private set; }

    private IQueryable<User> UsersWithRights =>
        db.Users.Include(user => user.Groups).ThenInclude(group => group.Permissions).Include(user => user.Permissions).AsSplitQuery();

    public async Task<IActionResult> OnGetAsync([FromRoute] int id, CancellationToken cancellationToken)
    {
        if (!await LoadAsync(id, cancellationToken))
            return this.Missing("/Users/Index", T("A user with ID {0} doesn't exist. Perhaps it was deleted.", id));

        (Form, Rights, Stamp) = (UserForm.From(Account), RightsForm.From(Account), Account.ConcurrencyStamp);
        FormMerge.Show(ViewData, ListSaved());
        return Page();
    }

    public async Task<IActionResult> OnPostAsync([FromRoute] int id, string? then, CancellationToken cancellationToken)
    {
        if (User.Can(Permissions.ChangeUsers))
            await db.LockUserAsync(id, cancellationToken);
        if (!await LoadAsync(id, cancellationToken))
            return this.Missing("/Users/Index", T("A user with ID {0} doesn't exist. Perhaps it was deleted.", id));
        if (!MayChange)
            return Forbid();

        var merge = FormMerge.From(this, ListSaved());
        Form.Merge(merge);
        Rights.Merge(merge);
        if (merge.HasShownValues)
            Stamp = Account.ConcurrencyStamp;
        // This precedes the role, so that the boxes still show the saved rights.
        if (merge.ReportConflicts())
            return Page();

        Rights.ApplyRole(Roles.Find(Account));
        var groups = Groups.Where(group => Rights.Groups.Contains(group.Id)).ToList();
        if (!Rights.CanBeGrantedBy(User, groups))
            return Forbid();
        if (Rights.Permissions.Except(Permissions.All.Select(permission => permission.Name)).Any())
            ModelState.AddModelError("", T("One of the permissions does not exist."));
        if (!Form.Check(ModelState, Account))
            return Page();
        if (!ModelState.Accept(await accounts.ApplyAsync(() => SaveAsync(id, cancellationToken), cancellationToken)))
            return Page();

        var address = Url.Page("/Users/Change", new { id });
        TempData.Add(Flash.Done(T("The user {0} was changed."), Form.Username ?? Account.Label, address));
        if (!Rights.IsStaff && Rights.Permissions.Count + Rights.Groups.Count > 0)
            TempData.Add(Flash.Warn(T("This user has permissions but can't sign in, because Staff is off.")));
        return then == "stay" ? LocalRedirect(address!) : RedirectToPage("/Users/Index");
    }

    public async Task<IActionResult> OnPostRevokeAsync([FromRoute] int id, string? session, CancellationToken cancellationToken)
    {
        if (await LoadForChangeAsync(id, cancellationToken) is { } refusal)
            return refusal;

        var ended = await db.InTransactionAsync(
            async token =>
            {
                var count =
                    session is null ? await sessions.EndAllAsync(id, token)
                    : Open.Any(open => open.Id == session) ? await sessions.EndAsync(session, token)
                    : 0;
                audit.Add(HttpContext, AuditKind.SessionsRevoked, AuditText.FromUser(Account.Label), AuditPhrase.SessionsEnded.With(count));
                await db.SaveChangesAsync(token);
                return count;
            },
            cancellationToken
        );
        TempData.Add(
            ended > 0
                ? Flash.Done(Counted(ended, "The session was ended.", "{0} sessions were ended."))
                : Flash.Warn(T("That session has already ended."))
        );
        return RedirectToPage(new { id });
    }

    /// <summary>Deletes the failed sign-ins from all addresses and browsers.</summary>
    public async Task<IActionResult> OnPostUnlockAsync([FromRoute] int id, CancellationToken cancellationToken)
    {
        if (await LoadForChangeAsync(id, cancellationToken) is { } refusal)
            return refusal;

        await db.InTransactionAsync(
            async token =>
            {
                await failures.ResetAllAsync(users.NormalizeName(Account.Label)!, token);
                audit.Add(HttpContext, AuditKind.UserChanged, AuditText.FromUser(Account.Label), AuditPhrase.SignInUnlocked);
                return await db.SaveChangesAsync(token);
            },
            cancellationToken
        );
        TempData.Add(Flash.Done(T("The user can sign in again.")));
        return RedirectToPage(new { id });
    }

    public async Task<IActionResult> OnPostDisconnectAsync(
        [FromRoute] int id,
        string? issuer,
        string? subject,
        CancellationToken cancellationToken
    )
    {
        if (await LoadForChangeAsync(id, cancellationToken) is { } refusal)
            return refusal;

        TempData.Add(await logins.DisconnectAsync(HttpContext, id, issuer, subject));
        return RedirectToPage(new { id });
    }

    private SavedField[] ListSaved() => [.. UserForm.ListSaved(Account), .. RightsForm.ListSaved(Account)];

    private async Task<IdentityResult> SaveAsync(int id, CancellationToken cancellationToken)
    {
        var user = await UsersWithRights.SingleAsync(found => found.Id == id, cancellationToken);
        if (user.ConcurrencyStamp != Stamp)
            return IdentityResult.Failed(errors.ConcurrencyFailure());

        var groups = await db.Groups.Where(group => Rights.Groups.Contains(group.Id)).ToListAsync(cancellationToken);
        var before = (user.UserName, user.Name, user.Email);
        (user.UserName, user.Name, user.Email) = (Form.Username, Form.Name!, Form.Email);
        var details = Rights.ApplyTo(user, groups);
        if (before != (user.UserName, user.Name, user.Email))
            details.Insert(0, AuditPhrase.Was.With(AuditText.FromList(before.UserName ?? "", before.Name, before.Email ?? "")));
        audit.Add(HttpContext, AuditKind.UserChanged, AuditText.FromUser(user.Label), AuditText.FromList(details));
        return await accounts.UpdateAsync(user, cancellationToken);
    }

    private async Task<IActionResult?> LoadForChangeAsync(int id, CancellationToken cancellationToken) =>
        !await LoadAsync(id, cancellationToken) ? NotFound()
        : !MayChange ? Forbid()
        : null;

    private async Task<bool> LoadAsync(int id, CancellationToken cancellationToken)
    {
        var user = await UsersWithRights.AsNoTracking().SingleOrDefaultAsync(found => found.Id == id, cancellationToken);
        if (user is null)
            return false;

        Account = user;
        OutranksViewer = !User.Rights().Includes(UserRights.From(user));
        MayChange = User.Can(Permissions.ChangeUsers) && !OutranksViewer;
        Groups = await db
            .Groups.AsNoTracking()
            .Include(group => group.Permissions)
            .OrderBy(group => group.Name)
            .ToListAsync(cancellationToken);
        Open = await sessions.ListAsync(user, cancellationToken);
        Logins = await logins.ListAsync(id, cancellationToken);
        SignIns = await failures.GetStateAsync(users.NormalizeName(user.Label)!, cancellationToken);
        return true;
    }
}
