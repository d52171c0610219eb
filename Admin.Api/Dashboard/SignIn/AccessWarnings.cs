namespace Admin.Api.Dashboard.SignIn;

/// <summary>Finds the settings that give more people access than staff may expect. The overview shows them.</summary>
internal sealed class AccessWarnings(
    AdminDbContext db,
    IOptions<ApiOptions> api,
    IOptions<ProviderOptions> provider,
    IHostEnvironment environment
)
{
    internal async Task<IReadOnlyList<string>> FindAsync(ClaimsPrincipal viewer, CancellationToken cancellationToken)
    {
        List<string> warnings = [];
        if (viewer.Can(Permissions.ChangeProducts) && await ExposesHiddenProductsAsync(cancellationToken))
        {
            warnings.Add(
                T(
                    "Anybody can read hidden products through the API. To end that, give API tokens to the programs that need them, and set {0}.",
                    "Api__HiddenProductsNeedToken=true"
                )
            );
        }

        if (viewer.Can(Permissions.ViewUsers) && provider.Value is { HasUnlimitedDefaultRole: true } settings)
        {
            warnings.Add(
                T(
                    "People of any organization who can sign in to {0} get the role {1}. To limit that to your domains, set {2}.",
                    settings.DisplayName,
                    Roles.GetLabel(settings.DefaultRole!),
                    "OpenIdConnect__AllowedDomains"
                )
            );
        }

        return warnings;
    }

    /// <summary>In Development, the warning waits for the first hidden product.</summary>
    private async Task<bool> ExposesHiddenProductsAsync(CancellationToken cancellationToken) =>
        api.Value.HiddenProductsNeedToken != true
        && (!environment.IsDevelopment() || await db.Products.AnyAsync(product => product.HiddenAt != null, cancellationToken));
}
