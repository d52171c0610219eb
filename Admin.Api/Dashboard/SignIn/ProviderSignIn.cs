using System.Net.Sockets;
using Admin.Application.SignIn;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.OpenIdConnect;
using Microsoft.AspNetCore.Mvc.ViewFeatures;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;

namespace Admin.Api.Dashboard.SignIn;

/// <summary>Signs users in to the dashboard with the OpenID Connect provider. Messages are shown on the sign-in page.</summary>
internal sealed partial class ProviderSignIn(
    ProviderOperations provider,
    BrowserSignIn browser,
    IOptions<ProviderOptions> options,
    ITempDataDictionaryFactory data,
    TimeProvider time,
    ILogger<ProviderSignIn> logger
)
{
    internal const string Scheme = "provider";

    private string Provider => options.Value.GetDisplayName();

    /// <summary>Redirects to the provider. Returns false if the provider can't be used.</summary>
    internal async Task<bool> TryStartAsync(HttpContext context, string destination)
    {
        try
        {
            var challenge = new OpenIdConnectChallengeProperties
            {
                RedirectUri = destination,
                Prompt = ProviderPrompt.Find(context, options.Value),
            };
            await context.ChallengeAsync(Scheme, challenge);
            return true;
        }
        catch (Exception exception)
            when (exception
                    is InvalidOperationException
                        or HttpRequestException
                        or SocketException
                        or OpenIdConnectProtocolException
                        or TaskCanceledException { InnerException: TimeoutException }
            )
        {
            Log.Unavailable(logger, options.Value.Authority!, exception.GetBaseException().Message);
            Show(context, Flash.Fail(Explain(exception) ?? T("{0} is not responding. Try again later.", Provider)));
            return false;
        }
    }

    /// <summary>Starts a session for the person whom the provider has identified.</summary>
    internal async Task CompleteAsync(TicketReceivedContext context)
    {
        context.HandleResponse();
        var http = context.HttpContext;
        var identity = ProviderIdentity.From(context.Principal!, options.Value);
        if (identity.AreRolesOmitted)
            Log.RolesOmitted(logger, options.Value.RoleClaim, identity.Subject);
        var outcome = await provider.SignInAsync(browser.Describe(http), identity, http.RequestAborted);
        if (outcome.Refusal is not { } refusal)
        {
            var next = await browser.StoreAsync(http, outcome.Ticket!, context.ReturnUri ?? Addresses.Root);
            ProviderPrompt.Clear(http);
            http.Response.Redirect(next);
            return;
        }

        var claims = string.Join(", ", context.Principal!.Claims.Select(claim => claim.Type).Distinct().Order(StringComparer.Ordinal));
        Log.Refused(logger, identity.Subject, refusal, claims);
        ProviderPrompt.Require(http);
        if (refusal is ProviderRefusal.NotConnected)
            PendingLogin.Store(data.GetTempData(http), outcome.Account!, identity, time.GetUtcNow());
        Show(http, Flash.Warn(Explain(refusal, identity.Label)));
        RedirectToLogin(http, context.ReturnUri);
    }

    /// <summary>Explains that the provider returned an error, or that its response is invalid or too late.</summary>
    internal Task FailAsync(RemoteFailureContext context)
    {
        context.HandleResponse();
        Log.Failed(logger, options.Value.Authority!, context.Failure?.GetBaseException().Message);
        ProviderPrompt.Require(context.HttpContext);
        Show(
            context.HttpContext,
            Flash.Warn(Explain(context.Failure) ?? T("The sign-in with {0} was not completed. Try again.", Provider))
        );
        RedirectToLogin(context.HttpContext, context.Properties?.RedirectUri);
        return Task.CompletedTask;
    }

    /// <summary>Returns the person at the provider whom the user can connect when signing in with the password.</summary>
    internal PendingLogin? FindPending(HttpContext context) => PendingLogin.Find(data.GetTempData(context), time.GetUtcNow());

    /// <summary>Connects the account of the user, who has signed in with the password, with the pending person.</summary>
    /// <param name="isChosen">Whether the user wants it. Otherwise, the pending person is forgotten.</param>
    internal async Task ConnectAsync(HttpContext context, bool isChosen)
    {
        var pending = FindPending(context);
        PendingLogin.Remove(data.GetTempData(context));
        if (!isChosen)
            return;

        var actor = context.Actor;
        var isConnected =
            pending?.UserId == actor.Id && await provider.ConnectAsync(actor, pending.Issuer, pending.Subject, context.RequestAborted);
        Show(
            context,
            isConnected
                ? Flash.Done(T("From now on, you can also sign in with {0}.", Provider)) with
                {
                    KeepsDrafts = true,
                }
                : Flash.Warn(T("Your account was not connected. To try again, sign out and then sign in with {0}.", Provider))
        );
    }

    private static void RedirectToLogin(HttpContext context, string? next) =>
        context.Response.Redirect(context.Request.PathBase + SessionCookie.LoginPath + QueryString.Create("next", next ?? ""));

    /// <summary>Explains the errors of OAuth 2.0 (RFC 6749) that another attempt doesn't fix; null for other failures.</summary>
    private string? Explain(Exception? failure) =>
        failure?.Data["error"] switch
        {
            "access_denied" => T("{0} refused the sign-in, or you cancelled it. If you need access, ask an administrator.", Provider),
            "invalid_client" or "unauthorized_client" => T(
                "{0} did not accept the client ID or secret of the dashboard. Ask an administrator.",
                Provider
            ),
            "invalid_request" or "invalid_scope" or "invalid_redirect_uri" or "unsupported_response_type" => T(
                "{0} did not accept the settings of the dashboard. Ask an administrator.",
                Provider
            ),
            _ => null,
        };

    private string Explain(ProviderRefusal refusal, string person) =>
        refusal switch
        {
            ProviderRefusal.NoEmail => T("{0} did not send your email address. Ask an administrator.", Provider),
            ProviderRefusal.NotConnected => T(
                "There is already an account for {0}. To connect it with {1}, sign in with its password and select the check box.",
                person,
                Provider
            ),
            ProviderRefusal.NoPassword => T(
                "There is already an account for {0}, but it has no password. Ask an administrator for a link to choose one.",
                person
            ),
            ProviderRefusal.OtherPerson => T(
                "The account for {0} is already connected with another user of {1}. Ask an administrator.",
                person,
                Provider
            ),
            ProviderRefusal.NotActive => T("Your account is turned off. Ask an administrator."),
            ProviderRefusal.UnknownRole => T("The roles of the dashboard are not configured correctly. Ask an administrator."),
            _ => T("You signed in to {0} as {1}, but this account has no role in the dashboard. Ask an administrator.", Provider, person),
        };

    private void Show(HttpContext context, Flash message)
    {
        var messages = data.GetTempData(context);
        messages.Add(message);
        // The framework saves messages only after pages, not after the callback.
        messages.Save();
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "The sign-in of {Subject} was refused ({Refusal}). The provider sent these claims: {Claims}")]
        internal static partial void Refused(ILogger logger, string subject, ProviderRefusal refusal, string claims);

        [LoggerMessage(
            LogLevel.Warning,
            "The provider left out the claim {Claim} of {Subject} because of an overage, so only a superuser can sign in. "
                + "Let the provider send only the groups that are assigned to the application, or use application roles."
        )]
        internal static partial void RolesOmitted(ILogger logger, string claim, string subject);

        [LoggerMessage(LogLevel.Warning, "The OpenID Connect provider {Authority} can't be used: {Message}")]
        internal static partial void Unavailable(ILogger logger, string authority, string message);

        [LoggerMessage(LogLevel.Warning, "A sign-in with the OpenID Connect provider {Authority} failed: {Message}")]
        internal static partial void Failed(ILogger logger, string authority, string? message);
    }
}
