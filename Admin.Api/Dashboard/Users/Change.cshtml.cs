namespace Admin.Api.Dashboard.Users;

[Authorize(Policy = Permissions.ViewUsers)]
internal sealed class ChangeModel(
    AdminDbContext db,
    UserOperations users,
    UserAccessOperations access,
    ILookupNormalizer normalizer,
    AccountLinks links,
    Sessions sessions,
    SignInFailures failures,
    ProviderLogins logins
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

    /// <summary>When the user's invitation or password link expires; null if none is open.</summary>
    internal DateTime? LinkExpiresAt { get; private set; }

    /// <summary>The groups that grant each permission to the user.</summary>
    internal ILookup<string, string> FromGroups =>
        Account
            .Groups.SelectMany(group => group.Permissions, (group, grant) => (grant.Permission, Name: Roles.GetLabel(group)))
            .ToLookup(pair => pair.Permission, pair => pair.Name);

    /// <summary>Whether the viewer can change this user, who must not have more permissions than the viewer.</summary>
    internal bool MayChange { get; private set; }
    internal bool OutranksViewer { get; private set; }

    public async Task<IActionResult> OnGetAsync([FromRoute] int id, CancellationToken cancellationToken)
    {
        if (!await LoadAsync(id, cancellationToken))
            return Missing(id);

        (Form, Rights, Stamp) = (UserForm.From(Account), RightsForm.From(Account), Account.ConcurrencyStamp);
        FormMerge.Show(ViewData, ListSaved(Account));
        return Page();
    }

    public async Task<IActionResult> OnPostAsync([FromRoute] int id, string? then, bool giveUp, CancellationToken cancellationToken)
    {
        var result = await users.ChangeAsync(this.Actor with { AcceptsLossOfRights = giveUp }, id, Merge, cancellationToken);
        if (ModelState.Accept(result) is not { } changed)
            return await LoadAsync(id, cancellationToken) ? Page() : Missing(id);

        var address = Url.Page("/Users/Change", new { id });
        TempData.Add(Flash.Done(T("The user {0} was changed."), changed.Label, address));
        if (!Rights.IsStaff && Rights.Permissions.Count + Rights.Groups.Count > 0)
            TempData.Add(Flash.Warn(T("This user has permissions but can't sign in, because Staff is off.")));
        if (giveUp)
            return RedirectToPage("/Index");
        return then == "stay" ? LocalRedirect(address!) : RedirectToPage("/Users/Index");
    }

    public async Task<IActionResult> OnPostRevokeAsync([FromRoute] int id, string? session, CancellationToken cancellationToken)
    {
        if (await access.EndSessionsAsync(this.Actor, id, session, cancellationToken) is not { } ended)
            return NotFound();

        TempData.Add(AccessFlashes.SessionsEnded(ended));
        return RedirectToPage(new { id });
    }

    public async Task<IActionResult> OnPostUnlockAsync([FromRoute] int id, CancellationToken cancellationToken)
    {
        if (!await access.UnlockAsync(this.Actor, id, cancellationToken))
            return NotFound();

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
        if (await access.DisconnectAsync(this.Actor, id, issuer, subject, User.Session(), cancellationToken) is not { } wasConnected)
            return NotFound();

        TempData.Add(AccessFlashes.Disconnected(wasConnected));
        return RedirectToPage(new { id });
    }

    private static SavedField[] ListSaved(User user) => [.. UserForm.ListSaved(user), .. RightsForm.ListSaved(user)];

    private UserEdit? Merge(User stored)
    {
        var merge = FormMerge.From(this, ListSaved(stored));
        Form.Merge(merge);
        Rights.Merge(merge);
        if (merge.HasShownValues)
            Stamp = stored.ConcurrencyStamp;
        // This precedes the role, so that the boxes still show the saved rights.
        if (merge.ReportConflicts() || !ModelState.IsValid)
            return null;

        Rights.ApplyRole(Roles.Find(stored));
        return new UserEdit(Form.ToDetails(), Rights.ToRights(), Stamp);
    }

    private RedirectToPageResult Missing(int id) =>
        this.Missing("/Users/Index", T("A user with ID {0} doesn't exist. Perhaps it was deleted.", id));

    private async Task<bool> LoadAsync(int id, CancellationToken cancellationToken)
    {
        var user = await db.Users.WithRights().AsNoTracking().SingleOrDefaultAsync(found => found.Id == id, cancellationToken);
        if (user is null)
            return false;

        Account = user;
        OutranksViewer = this.Actor.IsOutrankedBy(UserRights.From(user));
        MayChange = User.Can(Permissions.ChangeUsers) && !OutranksViewer;
        Groups = await db
            .Groups.AsNoTracking()
            .Include(group => group.Permissions)
            .OrderBy(group => group.Name)
            .ToListAsync(cancellationToken);
        LinkExpiresAt = (await links.ListOpenAsync(cancellationToken)).TryGetValue(id, out var end) ? end : null;
        Open = await sessions.ListAsync(user, cancellationToken);
        Logins = await logins.ListAsync(id, cancellationToken);
        SignIns = await failures.GetStateAsync(normalizer.NormalizeName(user.Label), cancellationToken);
        return true;
    }
}
