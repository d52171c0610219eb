using System.Net;
using Admin.Application.Mail;
using ProductPlatform.Mail;

namespace Admin.Api.Dashboard.SignIn;

/// <summary>Decides whether the sign-in page offers links for forgotten passwords.</summary>
internal sealed class PasswordLinks(Mailer mailer, IHostEnvironment environment)
{
    /// <summary>
    /// Whether users can get a link by mail. The link must not contain a host that the client has sent: a stranger could ask for a link to
    /// another host, which would get the key. In Development, loopback hosts are allowed.
    /// </summary>
    internal bool IsAvailable(HttpContext context) =>
        mailer.IsConfigured && (context.HasPublicAddress() || (environment.IsDevelopment() && IsLoopback(context.Request.Host.Host)));

    private static bool IsLoopback(string host) =>
        host == "localhost" || (IPAddress.TryParse(host.Trim('[', ']'), out var address) && IPAddress.IsLoopback(address));
}

internal static class PasswordLinkExtensions
{
    internal static void AddPasswordLinks(this WebApplicationBuilder builder)
    {
        builder.Services.AddSingleton<PasswordLinks>();
        var settings = builder.Configuration;
        if (
            !builder.Environment.IsDevelopment()
            && settings[$"{SmtpOptions.SectionName}:{nameof(SmtpOptions.Host)}"] is { Length: > 0 }
            && settings["Proxy:PublicAddress"] is null or ""
        )
        {
            builder.Services.AddStartWarning(
                "The dashboard sends no links for forgotten passwords, because it doesn't know its own address. Set Proxy:PublicAddress."
            );
        }
    }
}
