using Admin.Application.SignIn;
using Microsoft.AspNetCore.Mvc.ViewFeatures;

namespace Admin.Api.Dashboard.SignIn;

/// <summary>Keeps the steps of a sign-in in the cookies of the browser.</summary>
internal sealed class BrowserSignIn(DeviceCookie devices, UserManager<User> users, ITempDataDictionaryFactory data)
{
    /// <summary>Connects a browser with its sign-in that waits for a code. This cookie grants no access.</summary>
    internal const string PendingCookie = "sign-in";

    private const string CodePage = SessionCookie.LoginPath + "/code";

    internal SignInClient Describe(HttpContext context) => devices.Describe(context);

    /// <summary>Stores a ticket, and returns the next URL: the destination, or first the page that asks for a code.</summary>
    internal async Task<string> StoreAsync(HttpContext context, SignInTicket ticket, string destination)
    {
        if (ticket.NeedsCode)
        {
            context.Response.Cookies.Append(PendingCookie, ticket.Key, new CookieOptions { HttpOnly = true, SameSite = SameSiteMode.Lax });
            return destination == Addresses.Root ? CodePage : CodePage + QueryString.Create("next", destination);
        }

        await SessionCookie.SignInAsync(context, ticket.User, ticket.Key);
        // After a redirect from another site, the request lacks the browser's device cookie, so don't replace it.
        if (ticket.Proof != SignInProof.Provider)
            devices.Add(context, ticket.User.Id);
        if (ticket.Proof == SignInProof.RecoveryCode)
            await WarnAboutRecoveryAsync(context, ticket.User);
        return destination;
    }

    private async Task WarnAboutRecoveryAsync(HttpContext context, User user)
    {
        // The message appears on the next page, which has the language of the account.
        ViewerCulture.Apply(context.Request);
        var left = await users.CountRecoveryCodesAsync(user);
        var count = Counted(left, "You have {0} recovery code left.", "You have {0} recovery codes left.");
        var advice = T("If you have lost your authenticator app, replace it now in {0}.");
        data.GetTempData(context).Add(Flash.Warn(count + " " + advice, T("My account")) with { Url = Addresses.Root + "/account" });
    }
}
