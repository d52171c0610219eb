using Admin.Importing.Fields;

namespace Admin.Api.Dashboard.Tokens;

[Authorize(Policy = Permissions.AddTokens)]
internal sealed class AddModel(AdminDbContext db, ApiTokens tokens, AuditLog audit, TimeProvider time) : PageModel
{
    internal static readonly int[] Lifetimes = [30, 90, 365, 0];

    [BindProperty]
    public string? Name { get; set; }

    [BindProperty]
    public List<string> Scope { get; set; } = [];

    [BindProperty]
    public int Days { get; set; } = 90;

    internal string? Key { get; private set; }

    internal string ExampleCommand =>
        $"curl -H \"Authorization: Bearer {Key}\" {AbsoluteUrl.Create(Request, Url.Content("~/api/v2/products"))}";

    public async Task<IActionResult> OnPostAsync(CancellationToken cancellationToken)
    {
        var scopes = Scopes.All.Where(scope => Scope.Contains(scope.Name)).ToList();
        // A token must not have more permissions than its owner.
        if (!scopes.SelectMany(scope => scope.RequiredPermissions).All(User.Can))
            return Forbid();
        if (!Check(scopes))
            return Page();

        DateTime? expiresAt = Days == 0 ? null : time.GetUtcNow().UtcDateTime.AddDays(Days);
        (_, Key) = tokens.Add(Name!, scopes.Select(scope => scope.Name), User.Id(), expiresAt);
        audit.Add(HttpContext, AuditKind.TokenAdded, AuditPhrase.Token.With(Name), string.Join(' ', scopes.Select(scope => scope.Name)));
        await db.SaveChangesAsync(cancellationToken);
        var notice = Flash.Warn(
            T("The token {0} was added. It was shown only once. If you haven’t copied it, revoke it and add another."),
            Name
        );
        new FormResult(Url.Page("/Tokens/Index")!, [notice]).UseFor(this);
        return Page();
    }

    private bool Check(List<Scope> scopes)
    {
        Name = ModelState.CheckText("name", T("Name"), Name, ApiToken.NameLength);
        if (scopes.Count == 0 || scopes.Count != Scope.Distinct().Count())
            ModelState.AddModelError("", T("Choose at least one of the scopes."));
        if (!Lifetimes.Contains(Days))
            ModelState.AddModelError("", T("Choose one of the times after which the token expires."));
        return ModelState.IsValid;
    }
}
