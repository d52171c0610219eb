namespace Admin.Api.Dashboard.Users;

/// <summary>Adds a user with a role and creates an invitation, or sets the password.</summary>
[Authorize(Policy = Permissions.AddUsers)]
internal sealed class AddModel(AdminDbContext db, UserOperations users) : PageModel
{
    [BindProperty]
    public UserForm Form { get; set; } = new();

    [BindProperty]
    public NewPassword New { get; set; } = new();

    /// <summary>The ID of the group for the new user; null for a user who can't sign in.</summary>
    [BindProperty(Name = "role")]
    public int? Role { get; set; }

    /// <summary>The groups that the viewer can assign; empty without the permission to change users.</summary>
    internal IReadOnlyList<Group> Roles { get; private set; } = [];

    public async Task OnGetAsync(CancellationToken cancellationToken)
    {
        await LoadAsync(cancellationToken);
        Role = Roles.Count > 0 ? Roles[0].Id : null;
    }

    public async Task<IActionResult> OnPostAsync(CancellationToken cancellationToken)
    {
        await LoadAsync(cancellationToken);
        if (string.IsNullOrWhiteSpace(Form.Username))
            Form.Username = Admin.Data.Users.User.ToUserName(Form.Email);
        if (!ModelState.IsValid)
            return Page();

        var result = await users.AddAsync(this.Actor, Form.ToDetails(), Role, New, cancellationToken);
        if (ModelState.Accept(result) is not var (added, linkKey))
            return Page();

        var address = Url.Page("/Users/Change", new { id = added.Id });
        TempData.Add(Flash.Done(T("The user {0} was added."), added.Label, address));
        if (linkKey is not null)
            return LinkModel.Show(this, added.Id, linkKey);

        return User.Can(Permissions.ViewUsers) ? LocalRedirect(address!) : RedirectToPage("/Index");
    }

    private async Task LoadAsync(CancellationToken cancellationToken)
    {
        if (!User.Can(Permissions.ChangeUsers))
            return;

        var groups = await db.Groups.AsNoTracking().Include(group => group.Permissions).ToListAsync(cancellationToken);
        Roles = Application.Users.Roles.FindGrantable(groups, this.Actor);
    }
}
