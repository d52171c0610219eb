using System.Text.RegularExpressions;
using MailKit.Net.Smtp;

namespace Admin.Application.Mail;

/// <summary>Reads the refusals of mail servers. By default, Postfix refuses a sender, a client or a greeting only when it gets the recipient.</summary>
internal static partial class SmtpReplies
{
    /// <summary>The reply travels to the next page in a cookie.</summary>
    private const int MaxLength = 300;

    /// <summary>Returns the code and the text in one line.</summary>
    internal static string Describe(Exception exception)
    {
        var text = exception is SmtpCommandException reply ? $"{reply.StatusCode:D} {reply.Message}" : exception.Message;
        return string.Concat(text.ReplaceLineEndings(" ").EnumerateRunes().Take(MaxLength));
    }

    /// <summary>Whether only this mailbox is refused. In doubt it isn't, so that the mail is tried again.</summary>
    internal static bool BlamesRecipient(SmtpCommandException reply)
    {
        if (reply.ErrorCode != SmtpErrorCode.RecipientNotAccepted)
            return false;

        // An address such as sender@example.com says nothing about the cause.
        var text = Address.Replace(reply.Message, "");
        if (EnhancedCode.IsMatch(text))
            return MailboxCode.IsMatch(text) && !text.Contains("sender address", StringComparison.OrdinalIgnoreCase);

        return (int)reply.StatusCode is >= 550 and <= 553 && !OtherCause.IsMatch(text);
    }

    [GeneratedRegex(@"[^\s@]{1,64}@\S+", RegexOptions.None, 5000)]
    private static partial Regex Address { get; }

    [GeneratedRegex(@"^#?5\.[0-9]\.[0-9]", RegexOptions.None, 5000)]
    private static partial Regex EnhancedCode { get; }

    /// <summary>An unknown, malformed, moved, disabled or full mailbox (RFC 3463, RFC 7505), and Postfix's reply to one without a domain.</summary>
    [GeneratedRegex(@"^#?5\.(1\.([12346]|10)\b|2\.[0-4]\b|5\.2 .*Recipient address rejected)", RegexOptions.ExplicitCapture, 5000)]
    private static partial Regex MailboxCode { get; }

    [GeneratedRegex(
        @"sender|relay|rcpthosts|\b(client|helo|ehlo|auth|ip\b)|spam|block|blacklist|policy|denied",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture,
        5000
    )]
    private static partial Regex OtherCause { get; }
}
