using System.Net.Sockets;
using MailKit;
using MailKit.Net.Smtp;
using MailKit.Security;
using MimeKit;

namespace Admin.Api.Mail;

internal enum MailFault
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
internal sealed record MailFailure(MailFault Fault, string Reason)
{
    /// <summary>Whether the server fell silent after it had got the text. Another attempt could then be a second mail.</summary>
    internal bool MayHaveArrived { get; init; }

    internal bool IsTemporary => Fault is MailFault.Unreachable or MailFault.Deferred;

    internal static MailFailure From(Exception exception, bool isConnected, string recipient) =>
        exception switch
        {
            _ when IsDeferral(exception) => new(MailFault.Deferred, T("The mail server can't accept mail at the moment.")),
            ServiceNotAuthenticatedException => new(
                MailFault.Refused,
                T("The mail server requires sign-in or encryption. Check Smtp:User, Smtp:Password and Smtp:Tls.")
            ),
            AuthenticationException => new(MailFault.Connection, T("The mail server did not accept the password of the dashboard.")),
            NotSupportedException when isConnected => new(
                MailFault.Connection,
                T("The mail server doesn't support sign-in. Remove Smtp:User.")
            ),
            // The server doesn't offer STARTTLS, or its certificate isn't valid.
            NotSupportedException or SslHandshakeException => new(
                MailFault.Connection,
                T("There is no secure connection to the mail server.")
            ),
            ParseException or SmtpCommandException { ErrorCode: SmtpErrorCode.RecipientNotAccepted } => new(
                MailFault.Recipient,
                T("The mail server did not accept the address {0}.", recipient)
            ),
            SmtpCommandException => new(
                isConnected ? MailFault.Refused : MailFault.Connection,
                T("The mail server answered: {0}", exception.Message)
            ),
            SocketException
            or IOException
            or ProtocolException
            or OperationCanceledException
            or TimeoutException
            or ServiceNotConnectedException => new(MailFault.Unreachable, T("The mail server is not responding.")),
            _ => new(MailFault.Connection, T("The log of the dashboard names the cause.")),
        };

    // The reply to a sign-in is an inner exception.
    private static bool IsDeferral(Exception exception) =>
        exception.GetBaseException() is SmtpCommandException reply && (int)reply.StatusCode is >= 400 and < 500;
}
