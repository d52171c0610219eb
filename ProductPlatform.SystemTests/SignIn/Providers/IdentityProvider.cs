using System.Security.Claims;
using System.Security.Cryptography;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.IdentityModel.Tokens;
using OpenIddict.Abstractions;
using OpenIddict.Server.AspNetCore;
using static OpenIddict.Abstractions.OpenIddictConstants;
using static OpenIddict.Server.OpenIddictServerEvents;

namespace ProductPlatform.SystemTests.SignIn.Providers;

/// <summary>Runs an OpenID Connect provider, which identifies everybody as the current <see cref="Person"/>.</summary>
internal sealed class IdentityProvider : IAsyncDisposable
{
    internal const string ClientId = "dashboard";
    internal const string ClientSecret = "secret of the dashboard";

    // All providers share the keys, because the creation of RSA keys is slow.
    private static readonly RsaSecurityKey SigningKey = new(RSA.Create(2048).ExportParameters(includePrivateParameters: true));
    private static readonly SymmetricSecurityKey EncryptionKey = new(RandomNumberGenerator.GetBytes(32));

    private readonly WebApplication _app;

    private IdentityProvider(WebApplication app) => _app = app;

    internal string Address => _app.Urls.Single();

    /// <summary>The claims of the person at the browser; null for one who refuses to sign in.</summary>
    internal (string Type, string Value)[]? Person { get; set; }

    internal static async Task<IdentityProvider> StartAsync()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder
            .Services.AddOpenIddict()
            .AddServer(server =>
            {
                server.SetAuthorizationEndpointUris("authorize").SetTokenEndpointUris("token").SetUserInfoEndpointUris("userinfo");
                server.AllowAuthorizationCodeFlow().RequireProofKeyForCodeExchange();
                server.RegisterScopes(Scopes.Email, Scopes.Profile);
                server.AddEncryptionKey(EncryptionKey).AddSigningKey(SigningKey).DisableAccessTokenEncryption();
                // In this mode, the server needs no database and leaves the checks of clients to these handlers.
                server.EnableDegradedMode();
                server.AddEventHandler<ValidateAuthorizationRequestContext>(handler =>
                    handler.UseInlineHandler(context =>
                    {
                        if (context.ClientId != ClientId)
                            context.Reject(Errors.InvalidClient);
                        return ValueTask.CompletedTask;
                    })
                );
                server.AddEventHandler<ValidateTokenRequestContext>(handler =>
                    handler.UseInlineHandler(context =>
                    {
                        if (context.ClientId != ClientId || context.ClientSecret != ClientSecret)
                            context.Reject(Errors.InvalidClient);
                        return ValueTask.CompletedTask;
                    })
                );
                server.AddEventHandler<HandleUserInfoRequestContext>(handler =>
                    handler.UseInlineHandler(context =>
                    {
                        context.EmailVerified = context.AccessTokenPrincipal.HasClaim(Claims.EmailVerified, "true");
                        return ValueTask.CompletedTask;
                    })
                );
                server.UseAspNetCore().EnableAuthorizationEndpointPassthrough().DisableTransportSecurityRequirement();
            });
        var app = builder.Build();
        var provider = new IdentityProvider(app);
        app.UseAuthentication();
        app.MapGet("/authorize", provider.Authorize);
        await app.StartAsync();
        return provider;
    }

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    private static string GetValueType(string value) =>
        value switch
        {
            "true" or "false" => ClaimValueTypes.Boolean,
            ['{', ..] => "JSON",
            _ => ClaimValueTypes.String,
        };

    private IResult Authorize()
    {
        const string Scheme = OpenIddictServerAspNetCoreDefaults.AuthenticationScheme;
        if (Person is null)
            return Results.Forbid(authenticationSchemes: [Scheme]);

        var identity = new ClaimsIdentity(Scheme, Claims.Name, Claims.Role);
        foreach (var (type, value) in Person)
            identity.AddClaim(new Claim(type, value, GetValueType(value)));
        identity.SetScopes(Scopes.OpenId, Scopes.Email, Scopes.Profile);
        // Like many providers, this one sends the address only from the endpoint for user information.
        // Like Keycloak, it has the roles of the realm only in the access token.
        identity.SetDestinations(claim =>
            claim.Type is Claims.Email or Claims.EmailVerified or "realm_access"
                ? [Destinations.AccessToken]
                : [Destinations.AccessToken, Destinations.IdentityToken]
        );
        return Results.SignIn(new ClaimsPrincipal(identity), authenticationScheme: Scheme);
    }
}
