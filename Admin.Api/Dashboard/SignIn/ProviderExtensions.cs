using Admin.Application.SignIn;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.OpenIdConnect;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;

namespace Admin.Api.Dashboard.SignIn;

internal static class ProviderExtensions
{
    private static readonly TimeSpan ProviderTimeout = TimeSpan.FromSeconds(30);

    /// <summary>Adds the sign-in with an OpenID Connect provider if one is configured.</summary>
    internal static void AddProvider(this WebApplicationBuilder builder, AuthenticationBuilder schemes)
    {
        // Like the other lists in the settings, the domains can also be an array.
        var domains = builder.Configuration.GetSection($"{ProviderOptions.SectionName}:{nameof(ProviderOptions.AllowedDomains)}");
        if (domains.GetChildren().Any())
            domains.Value = string.Join(',', domains.GetChildren().Select(domain => domain.Value));

        var isDevelopment = builder.Environment.IsDevelopment();
        builder
            .AddSettings<ProviderOptions>(ProviderOptions.SectionName)
            .Validate(
                provider =>
                    !provider.IsConfigured() || isDevelopment || provider.Authority!.StartsWith("https://", StringComparison.Ordinal),
                $"{ProviderOptions.SectionName}:{nameof(ProviderOptions.Authority)} must start with https://, except in Development."
            );
        builder.Services.AddScoped<ProviderSignIn>();
        if (string.IsNullOrWhiteSpace(builder.Configuration[$"{ProviderOptions.SectionName}:{nameof(ProviderOptions.Authority)}"]))
            return;

        if (builder.Configuration.GetSection(ProviderOptions.SectionName).Get<ProviderOptions>()?.HasDefaultRoleWithoutDomains() == true)
        {
            builder.Services.AddStartWarning(
                "OpenIdConnect:DefaultRole has no effect without OpenIdConnect:AllowedDomains. "
                    + "Set it to your domains, or to * if the provider has only your people."
            );
        }

        schemes.AddOpenIdConnect(ProviderSignIn.Scheme, handler => handler.RequireHttpsMetadata = !isDevelopment);
        builder
            .Services.AddOptions<OpenIdConnectOptions>(ProviderSignIn.Scheme)
            .Configure<IOptions<ProviderOptions>>((handler, provider) => Configure(handler, provider.Value));
    }

    /// <summary>Configures the authorization code flow with PKCE.</summary>
    private static void Configure(OpenIdConnectOptions handler, ProviderOptions provider)
    {
        handler.Authority = provider.Authority;
        handler.ClientId = provider.ClientId;
        handler.ClientSecret = string.IsNullOrEmpty(provider.ClientSecret) ? null : provider.ClientSecret;
        handler.ResponseType = OpenIdConnectResponseType.Code;
        handler.CallbackPath = SessionCookie.LoginPath + "/callback";
        // The dashboard ends its sessions itself.
        (handler.RemoteSignOutPath, handler.SignedOutCallbackPath) = (default, default);
        handler.SignInScheme = DashboardAccess.Scheme;
        handler.BackchannelTimeout = ProviderTimeout;

        // The default is a form that the provider posts. Browsers send cookies with it only if they have SameSite=None and HTTPS.
        handler.ResponseMode = OpenIdConnectResponseMode.Query;
        foreach (var cookie in new[] { handler.CorrelationCookie, handler.NonceCookie })
            (cookie.SameSite, cookie.SecurePolicy) = (SameSiteMode.Lax, CookieSecurePolicy.SameAsRequest);

        handler.Scope.Add("email");
        foreach (var scope in (provider.Scope ?? "").Split(' ', StringSplitOptions.RemoveEmptyEntries))
            handler.Scope.Add(scope);
        handler.MapInboundClaims = false;
        handler.GetClaimsFromUserInfoEndpoint = true;
        handler.ClaimActions.Remove(ProviderIdentity.IssuerClaim);

        handler.Events.OnTokenValidated = AddKeycloakRolesAsync;
        handler.Events.OnUserInformationReceived = AddUserInformationAsync;
        handler.Events.OnTicketReceived = context => GetSignIn(context.HttpContext).CompleteAsync(context);
        handler.Events.OnRemoteFailure = context => GetSignIn(context.HttpContext).FailAsync(context);
    }

    /// <summary>Adds all claims after those of the ID token, which take precedence. The framework's mapping skips nested claims.</summary>
    private static Task AddUserInformationAsync(UserInformationReceivedContext context)
    {
        var claims =
            from member in context.User.RootElement.EnumerateObject()
            from value in ProviderClaims.ToValues(member.Value)
            select new Claim(member.Name, value);
        context.Principal!.Identities.First().AddClaims(claims);
        return Task.CompletedTask;
    }

    /// <summary>
    /// By default, Keycloak has roles only in the access token. Its signature needs no check, because it comes directly from the provider's
    /// token endpoint.
    /// </summary>
    private static Task AddKeycloakRolesAsync(TokenValidatedContext context)
    {
        try
        {
            var token = new JsonWebToken(context.TokenEndpointResponse?.AccessToken);
            context.Principal!.Identities.First().AddClaims(token.Claims.Where(claim => claim.Type is "realm_access" or "resource_access"));
        }
        catch (Exception exception) when (exception is ArgumentException or FormatException)
        {
            // The access tokens of other providers can have any format.
        }

        return Task.CompletedTask;
    }

    private static ProviderSignIn GetSignIn(HttpContext context) => context.RequestServices.GetRequiredService<ProviderSignIn>();
}
