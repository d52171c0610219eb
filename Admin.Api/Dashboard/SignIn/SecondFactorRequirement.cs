namespace Admin.Api.Dashboard.SignIn;

/// <summary>Enforces <c>SignIn:RequireSecondFactor</c>: a password user without a second factor can only set one up or sign out.</summary>
internal static class SecondFactorRequirement
{
    /// <summary>The claim of a user who must set up a second factor. Such a user has no permissions.</summary>
    internal const string ClaimType = "needs-second-factor";

    internal const string SetupPath = Addresses.Root + "/account/second-factor";

    internal static bool IsUnmet(SignInLimits settings, UserSession session, User user) =>
        settings.RequireSecondFactor && !user.HasSecondFactor && user.PasswordHash is not null && session.Proof != SignInProof.Provider;

    internal static bool NeedsSecondFactor(this ClaimsPrincipal user) => user.HasClaim(ClaimType, "true");

    internal static bool Allows(AuthorizationHandlerContext context) =>
        !context.User.NeedsSecondFactor()
        || (context.Resource as HttpContext)?.GetEndpoint()?.Metadata.GetMetadata<AllowWithoutSecondFactorAttribute>() is not null;

    /// <summary>Redirects to the setup, which then leads to the requested page or to that with the submitted form.</summary>
    internal static void RedirectToSetup(HttpContext context)
    {
        var request = context.Request;
        var next = HttpMethods.IsPost(request.Method) ? request.FormPage() : request.Path + request.QueryString;
        var query = next != Addresses.Root && Addresses.IsDashboardUrl(next) ? QueryString.Create("next", next!) : QueryString.Empty;
        context.Response.Redirect(request.PathBase + SetupPath + query);
    }
}

/// <summary>Marks a page that users can open before they have set up a required second factor.</summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class AllowWithoutSecondFactorAttribute : Attribute;
