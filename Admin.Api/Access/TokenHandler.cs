using System.Text.Encodings.Web;
using Microsoft.AspNetCore.Authentication;

namespace Admin.Api.Access;

/// <summary>Authenticates API clients with the token in the <c>Authorization</c> header. The API doesn't accept cookies.</summary>
internal sealed class TokenHandler(
    IOptionsMonitor<AuthenticationSchemeOptions> options,
    ILoggerFactory logger,
    UrlEncoder encoder,
    ApiTokens tokens
) : AuthenticationHandler<AuthenticationSchemeOptions>(options, logger, encoder)
{
    internal const string Bearer = "Bearer";

    /// <summary>Identifies the token. Several tokens can have the same name.</summary>
    internal const string IdClaim = "token-id";

    protected override async Task<AuthenticateResult> HandleAuthenticateAsync()
    {
        var header = Request.Headers.Authorization.ToString();
        if (!header.StartsWith(Bearer + " ", StringComparison.OrdinalIgnoreCase))
            return AuthenticateResult.NoResult();
        if (await tokens.FindAsync(header[Bearer.Length..].Trim(), Context.RequestAborted) is not { } token)
            return AuthenticateResult.Fail("Invalid token.");

        var identity = new ClaimsIdentity(Scheme.Name);
        identity.AddClaim(new Claim(IdClaim, token.Id.ToString(CultureInfo.InvariantCulture)));
        identity.AddClaim(new Claim(ClaimTypes.Name, ProgramNames.FromToken(token.Name)));
        identity.AddClaims(
            from scope in Scopes.All
            where token.Scopes.Contains(scope.Name) && scope.RequiredPermissions.All(token.Owner.Can)
            select new Claim(Scopes.ClaimType, scope.Name)
        );
        return AuthenticateResult.Success(new AuthenticationTicket(new ClaimsPrincipal(identity), Scheme.Name));
    }

    protected override async Task HandleChallengeAsync(AuthenticationProperties properties)
    {
        var token = await HandleAuthenticateOnceAsync();
        var error = token.None ? TokenErrors.Missing(Context) : TokenErrors.Invalid(Context);
        await error.ExecuteAsync(Context);
    }

    protected override Task HandleForbiddenAsync(AuthenticationProperties properties) =>
        TokenErrors.OutOfScope(Context, TokenPolicy.GetRequiredScope(Request)).ExecuteAsync(Context);
}
