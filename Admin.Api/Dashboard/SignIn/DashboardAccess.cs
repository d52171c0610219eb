using Admin.Application.SignIn;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;

namespace Admin.Api.Dashboard.SignIn;

internal static class DashboardAccess
{
    /// <summary>The cookie scheme of the dashboard. The API doesn't use it.</summary>
    internal const string Scheme = "admin";

    /// <summary>The default policy of pages: a signed-in, active member of staff.</summary>
    internal const string Staff = "staff";

    /// <summary>Adds the sign-in cookie, API tokens and a policy for each permission. Each endpoint names its scheme.</summary>
    internal static void AddDashboardAccess(this WebApplicationBuilder builder)
    {
        // PostConfigure, because the setup of Razor Pages replaces the list of conventions.
        builder.Services.PostConfigure<RazorPagesOptions>(pages => pages.Conventions.AuthorizeFolder("/", Staff));
        builder.AddUserOperations();
        builder.AddSignInOperations();
        builder.AddPasswordLinks();
        builder.Services.AddScoped<BrowserSignIn>();
        builder.Services.AddSingleton<DeviceCookie>();
        var authentication = builder
            .Services.AddAuthentication(schemes => schemes.DefaultChallengeScheme = schemes.DefaultForbidScheme = Scheme)
            .AddCookie(Scheme, SessionCookie.Configure)
            .AddScheme<AuthenticationSchemeOptions, TokenHandler>(TokenHandler.Bearer, null);
        builder.AddProvider(authentication);
        builder
            .Services.AddOptions<CookieAuthenticationOptions>(Scheme)
            .Configure<IOptions<SessionLimits>>((cookie, limits) => cookie.ExpireTimeSpan = limits.Value.Lifetime);
        builder.Services.AddAuthorization(policies =>
        {
            policies.AddPolicy(Staff, ForStaff(_ => true));
            foreach (var permission in Permissions.All.Select(permission => permission.Name).Append(Permissions.ViewChanges))
                policies.AddPolicy(permission, ForStaff(user => user.Can(permission)));
        });
    }

    private static AuthorizationPolicy ForStaff(Func<ClaimsPrincipal, bool> isAllowed) =>
        new AuthorizationPolicyBuilder(Scheme)
            .RequireAuthenticatedUser()
            .RequireAssertion(SecondFactorRequirement.Allows)
            .RequireAssertion(context => isAllowed(context.User))
            .Build();
}
