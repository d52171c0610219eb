using System.ComponentModel.DataAnnotations;
using MailKit.Security;
using MimeKit;

namespace ProductPlatform.Mail;

public enum SmtpTlsMode
{
    /// <summary><see cref="Implicit"/> on the ports 465 and 2465, otherwise <see cref="StartTls"/>.</summary>
    Auto,
    StartTls,

    /// <summary>TLS from the first byte.</summary>
    Implicit,
}

/// <summary>The mail server. Without <see cref="Host"/>, no mail is sent.</summary>
public sealed class SmtpOptions : IValidatableObject
{
    public const string SectionName = "Smtp";

    public string? Host { get; set; }

    [Range(1, 65535)]
    public int Port { get; set; } = 587;

    /// <summary>Whether the connection must be encrypted.</summary>
    public bool Tls { get; set; } = true;

    public SmtpTlsMode? TlsMode { get; set; }

    /// <summary>A PEM file with the CA of the mail server. It replaces the CAs that this machine trusts.</summary>
    public string? CaFile { get; set; }
    public string? User { get; set; }
    public string? Password { get; set; }

    /// <summary>The sender, such as <c>Shop &lt;shop@example.com&gt;</c>.</summary>
    public string? From { get; set; }

    internal SecureSocketOptions Security =>
        TlsMode switch
        {
            _ when !Tls => SecureSocketOptions.None,
            SmtpTlsMode.Implicit => SecureSocketOptions.SslOnConnect,
            SmtpTlsMode.StartTls => SecureSocketOptions.StartTls,
            _ => Port is 465 or 2465 ? SecureSocketOptions.SslOnConnect : SecureSocketOptions.StartTls,
        };

    /// <summary>A method, because every public property is a setting.</summary>
    public bool IsConfigured() => !string.IsNullOrWhiteSpace(Host);

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (IsConfigured() && !MailboxAddress.TryParse(From, out _))
            yield return new ValidationResult($"{SectionName}:{nameof(From)} must be an email address such as shop@example.com.");
    }
}
