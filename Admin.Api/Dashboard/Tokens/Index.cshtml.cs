namespace Admin.Api.Dashboard.Tokens;

[Authorize(Policy = Permissions.ViewTokens)]
internal sealed class IndexModel(AdminDbContext db, TokenOperations tokens, IOptions<ApiOptions> api, TimeProvider time) : PageModel
{
    internal const int MaxShown = 500;

    internal IReadOnlyList<ApiToken> Rows { get; private set; } = [];

    /// <summary>Whether writing through the API requires a token.</summary>
    internal bool IsNeeded => api.Value.AnonymousWrites != true;

    internal DateTime Now => time.GetUtcNow().UtcDateTime;

    public async Task OnGetAsync(CancellationToken cancellationToken) =>
        Rows = await db
            .ApiTokens.AsNoTracking()
            .Include(token => token.Owner!.Permissions)
            .Include(token => token.Owner!.Groups)
                .ThenInclude(group => group.Permissions)
            .AsSplitQuery()
            .OrderBy(token => token.RevokedAt != null)
            .ThenByDescending(token => token.Id)
            .Take(MaxShown)
            .ToListAsync(cancellationToken);

    /// <summary>Whether the owner still has all permissions that the scopes of the token need.</summary>
    internal static bool OwnerMay(ApiToken token) =>
        token.Owner is { IsActive: true, IsStaff: true } owner
        && Scopes
            .All.Where(scope => token.Scopes.Split(' ').Contains(scope.Name))
            .SelectMany(scope => scope.RequiredPermissions)
            .All(UserRights.From(owner).Can);

    public async Task<IActionResult> OnPostRevokeAsync(int id, CancellationToken cancellationToken)
    {
        if (await tokens.RevokeAsync(this.Actor, id, cancellationToken) is not { } token)
            return NotFound();

        TempData.Add(Flash.Done(T("The token {0} was revoked."), token.Name));
        return RedirectToPage();
    }
}
