namespace Admin.Api.Dashboard.Tokens;

[Authorize(Policy = Permissions.AddTokens)]
internal sealed class AddModel(TokenOperations tokens) : PageModel
{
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
        if (
            !ModelState.IsValid
            || ModelState.Accept(await tokens.AddAsync(this.Actor, Name, Scope, Days, cancellationToken)) is not { } added
        )
        {
            return Page();
        }

        Name = added.Token.Name;
        Key = added.Key;
        var notice = Flash.Warn(
            T("The token {0} was added. It was shown only once. If you haven’t copied it, revoke it and add another."),
            Name
        );
        new FormResult(Url.Page("/Tokens/Index")!, [notice]).UseFor(this);
        return Page();
    }
}
