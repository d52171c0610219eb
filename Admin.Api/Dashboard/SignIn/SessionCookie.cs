using Admin.Application.SignIn;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.Diagnostics;

namespace Admin.Api.Dashboard.SignIn;

/// <summary>The cookie of the dashboard contains only the key of a session. Each request reads the user and the permissions.</summary>
internal static class SessionCookie
{
    internal const string Name = "session";

    internal const string LoginPath = Addresses.Root + "/login";

    internal static void Configure(CookieAuthenticationOptions cookie)
    {
        cookie.Cookie.Name = Name;
        cookie.Cookie.HttpOnly = true;
        cookie.Cookie.SameSite = SameSiteMode.Lax;
        cookie.LoginPath = LoginPath;
        cookie.ReturnUrlParameter = "next";
        cookie.SlidingExpiration = false;
        cookie.Events.OnValidatePrincipal = ValidateAsync;
        cookie.Events.OnRedirectToLogin = RedirectToLoginAsync;
        cookie.Events.OnRedirectToAccessDenied = RefuseAsync;
    }

    /// <summary>Signs the user in, also for the rest of this request, whose response needs the new antiforgery token.</summary>
    internal static Task SignInAsync(HttpContext context, User user, string session)
    {
        context.User = new ClaimsPrincipal(Identity(user, session));
        return context.SignInAsync(DashboardAccess.Scheme, context.User);
    }

    private static ClaimsIdentity Identity(User user, string session) =>
        new(
            [
                new Claim(ClaimTypes.NameIdentifier, $"{user.Id}"),
                new Claim(ClaimTypes.Name, user.Label),
                new Claim(ClaimTypes.GivenName, user.Name),
                new Claim(Viewer.SessionClaimType, session),
                new Claim(Preference.LanguageClaimType, user.Language ?? ""),
                new Claim(Preference.ZoneClaimType, user.TimeZone ?? ""),
            ],
            DashboardAccess.Scheme
        );

    private static async Task ValidateAsync(CookieValidatePrincipalContext context)
    {
        if (context.HttpContext.Features.Get<IExceptionHandlerFeature>() is { Error: var error } && DatabaseFailure.IsUnavailable(error))
        {
            // The session can't be read, so show the error page without it.
            context.RejectPrincipal();
            return;
        }

        var services = context.HttpContext.RequestServices;
        var cancellationToken = context.HttpContext.RequestAborted;
        var isBackground = context.HttpContext.GetEndpoint()?.Metadata.GetMetadata<BackgroundRequestAttribute>() is not null;
        var found = await services
            .GetRequiredService<Sessions>()
            .FindAsync(context.Principal!.Session(), isUse: !isBackground, cancellationToken);
        if (found is not var (session, user))
        {
            context.RejectPrincipal();
            // The next page needs the cookie to tell the user that the session has ended.
            if (!isBackground)
                await context.HttpContext.SignOutAsync(DashboardAccess.Scheme);
            return;
        }

        var identity = Identity(user, session.Id);
        if (SecondFactorRequirement.IsUnmet(services.GetRequiredService<IOptions<SignInLimits>>().Value, session, user))
            identity.AddClaim(new Claim(SecondFactorRequirement.ClaimType, "true"));
        else
            AddRights(identity, await UserRights.ReadAsync(services.GetRequiredService<AdminDbContext>(), user, cancellationToken));
        context.ReplacePrincipal(new ClaimsPrincipal(identity));
    }

    private static void AddRights(ClaimsIdentity identity, UserRights rights)
    {
        identity.AddClaims(rights.Permissions.Select(permission => new Claim(Permissions.ClaimType, permission)));
        if (rights.IsSuperuser)
            identity.AddClaim(new Claim(Permissions.SuperuserClaimType, "true"));
    }

    /// <summary>Redirects to the sign-in page, which returns to the requested page or to that with the submitted form.</summary>
    private static Task RedirectToLoginAsync(RedirectContext<CookieAuthenticationOptions> context)
    {
        var request = context.Request;
        var address = request.FormPage() is { } page
            ? $"{request.PathBase}{LoginPath}?next={Uri.EscapeDataString(page)}"
            : context.RedirectUri;
        var ended = string.IsNullOrEmpty(request.Cookies[Name]) ? "" : "&ended=true";
        context.Response.Redirect(address + ended);
        return Task.CompletedTask;
    }

    private static async Task RefuseAsync(RedirectContext<CookieAuthenticationOptions> context)
    {
        var http = context.HttpContext;
        if (http.User.NeedsSecondFactor())
        {
            SecondFactorRequirement.RedirectToSetup(http);
            return;
        }

        await http
            .RequestServices.GetRequiredService<SignInOperations>()
            .RecordRefusedAccessAsync(http.Actor, $"{http.Request.Method} {http.Request.Path}");
        context.Response.StatusCode = StatusCodes.Status403Forbidden;
    }
}

/// <summary>Marks an endpoint that open pages call automatically. Its requests don't keep a session alive.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class BackgroundRequestAttribute : Attribute;
