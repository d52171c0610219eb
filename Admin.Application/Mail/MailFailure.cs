using System.Net.Sockets;
using MailKit;
using MailKit.Net.Smtp;
using MailKit.Security;
using MimeKit;

namespace Admin.Application.Mail;

public enum MailFault
{
    /// <summary>The server can't be reached, or doesn't respond in time.</summary>
    Unreachable,

    /// <summary>The server asks to try again later, with a reply from 400 to 499.</summary>
    Deferred,

    /// <summary>The encryption or the sign-in fails.</summary>
    Connection,

    /// <summary>The server accepts connections, but not the mail of the dashboard.</summary>
    Refused,

    /// <summary>Only this address can't receive mail.</summary>
    Recipient,
}

/// <summary>Why a mail was not sent.</summary>
/// <param name="Reason">A sentence for users.</param>
public sealed record MailFailure(MailFault Fault, string Reason)
{
    /// <summary>Whether the server fell silent after it had got the text. Another attempt could then be a second mail.</summary>
    public bool MayHaveArrived { get; init; }

    /// <summary>Whether connecting or signing in has failed, so that a mail to another address would fail too.</summary>
    public bool AffectsAllMails { get; init; }

    public bool IsTemporary => Fault is MailFault.Unreachable or MailFault.Deferred;

    /// <summary>Whether a later attempt can succeed, and can't be a second mail.</summary>
    public bool CanBeRepeated => !MayHaveArrived && Fault != MailFault.Recipient;

    /// <param name="isConnected">Whether the server has accepted the connection and the greeting.</param>
    public static MailFailure From(Exception exception, bool isConnected, string recipient) =>
        exception switch
        {
            // The reply to a sign-in is an inner exception.
            _ when exception.GetBaseException() is SmtpCommandException reply && (int)reply.StatusCode is >= 400 and < 500 => new(
                MailFault.Deferred,
                $"{T("The mail server can't accept mail at the moment.")} {Quote(reply)}"
            ),
            ServiceNotAuthenticatedException => new(
                MailFault.Refused,
                $"{T("The mail server requires sign-in or encryption. Check Smtp:User, Smtp:Password and Smtp:Tls.")} {Quote(exception)}"
            ),
            AuthenticationException => new(
                MailFault.Connection,
                $"{T("The mail server did not accept the password of the dashboard.")} {Quote(exception.GetBaseException())}"
            ),
            NotSupportedException when isConnected => new(
                MailFault.Connection,
                T("The mail server doesn't support sign-in. Remove Smtp:User.")
            ),
            // The server doesn't offer STARTTLS, or its certificate isn't valid.
            NotSupportedException or SslHandshakeException => new(
                MailFault.Connection,
                T("There is no secure connection to the mail server.")
            ),
            ParseException => new(MailFault.Recipient, T("The mail server did not accept the address {0}.", recipient)),
            SmtpCommandException reply when SmtpReplies.BlamesRecipient(reply) => new(
                MailFault.Recipient,
                $"{T("The mail server did not accept the address {0}.", recipient)} {Quote(reply)}"
            ),
            SmtpCommandException => new(
                isConnected ? MailFault.Refused : MailFault.Connection,
                $"{T("The mail server refuses the mail of the dashboard. Check Smtp:From and Smtp:User.")} {Quote(exception)}"
            ),
            TimeoutException when !isConnected => new(
                MailFault.Unreachable,
                $"{T("The mail server is not responding.")} {T("Check Smtp:Host and Smtp:Port. Some providers block the ports 25, 465 and 587.")}"
            ),
            SocketException
            or IOException
            or ProtocolException
            or OperationCanceledException
            or TimeoutException
            or ServiceNotConnectedException => new(MailFault.Unreachable, T("The mail server is not responding.")),
            _ => new(MailFault.Connection, T("The log of the dashboard names the cause.")),
        };

    private static string Quote(Exception reply) => T("The mail server answered: {0}", SmtpReplies.Describe(reply));
}
