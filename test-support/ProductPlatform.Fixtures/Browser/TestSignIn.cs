using System.Security.Claims;
using System.Text.Encodings.Web;
using Admin.Api.Dashboard.SignIn;
using Admin.Application.Access;
using Microsoft.AspNetCore.Authentication;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace ProductPlatform.Fixtures.Browser;

/// <summary>An authentication handler for tests. A cookie contains the name and the permissions of the user.</summary>
internal sealed class TestSignIn(IOptionsMonitor<AuthenticationSchemeOptions> options, ILoggerFactory logs, UrlEncoder encoder)
    : AuthenticationHandler<AuthenticationSchemeOptions>(options, logs, encoder)
{
    internal const int UserId = 1;
    internal const string Cookie = "as";
    internal const string Superuser = "grace|*";

    /// <summary>Replaces the sign-in of the dashboard.</summary>
    internal static void Replace(IServiceCollection services)
    {
        services.AddTransient<TestSignIn>();
        services.PostConfigure<AuthenticationOptions>(authentication =>
            authentication.SchemeMap[DashboardAccess.Scheme].HandlerType = typeof(TestSignIn)
        );
    }

    protected override Task<AuthenticateResult> HandleAuthenticateAsync()
    {
        if (Request.Cookies[Cookie]?.Split('|') is not [var name, var permissions])
            return Task.FromResult(AuthenticateResult.NoResult());

        List<Claim> claims = [new(ClaimTypes.Name, name), new(ClaimTypes.NameIdentifier, $"{UserId}")];
        if (permissions == "*")
            claims.Add(new Claim(Permissions.SuperuserClaimType, "true"));
        claims.AddRange(permissions.Split('+').Select(permission => new Claim(Permissions.ClaimType, permission)));
        var person = new ClaimsPrincipal(new ClaimsIdentity(claims, Scheme.Name));
        return Task.FromResult(AuthenticateResult.Success(new AuthenticationTicket(person, Scheme.Name)));
    }
}
