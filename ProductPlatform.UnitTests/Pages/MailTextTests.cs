using System.Text;
using Admin.Application.Mail;
using Admin.Application.WeeklyMail;
using CsCheck;
using MailKit.Net.Smtp;
using ProductPlatform.Fixtures.Typing;
using ProductPlatform.Text.Links;

namespace ProductPlatform.UnitTests.Pages;

public sealed class MailTextTests
{
    /// <summary>The replies with an enhanced code are those of Postfix 3.7, and of the RFCs.</summary>
    [Theory]
    [InlineData(550, "5.1.1 <sender@a.example>: Recipient address rejected: User unknown in relay recipient table", true)]
    [InlineData(504, "5.5.2 <admin@localhost>: Recipient address rejected: need fully-qualified address", true)]
    [InlineData(552, "5.2.2 Mailbox full", true)]
    [InlineData(550, "No such user: <relay@a.example>", true)]
    [InlineData(553, "5.7.1 <shop@a.example>: Sender address rejected: not logged in", false)]
    [InlineData(550, "5.1.0 <shop@a.example>: Sender address rejected: User unknown in relay recipient table", false)]
    [InlineData(554, "5.7.1 <ann@b.example>: Relay access denied", false)]
    [InlineData(554, "5.7.1 <unknown[127.0.0.1]>: Client host rejected: Access denied", false)]
    [InlineData(504, "5.5.2 <server>: Helo command rejected: need fully-qualified hostname", false)]
    [InlineData(550, "relay not permitted", false)]
    public void A_refusal_of_the_recipient_names_the_reply_and_is_final_only_for_a_wrong_mailbox(int status, string text, bool isFinal)
    {
        var reply = new SmtpCommandException(SmtpErrorCode.RecipientNotAccepted, (SmtpStatusCode)status, text);

        var failure = MailFailure.From(reply, isConnected: true, "ann@b.example");

        Assert.Equal(isFinal, !failure.CanBeRepeated);
        Assert.Equal(isFinal, failure.Reason.Contains("did not accept the address", StringComparison.Ordinal));
        Assert.EndsWith($"{status} {text}", failure.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void The_text_of_a_visitor_is_short_and_has_nothing_to_link()
    {
        var addresses = Gen.OneOf(
            Addresses.Mail,
            Addresses.Host,
            Gen.Select(Addresses.Host, Addresses.Path, (host, path) => $"https://{host}{path}"),
            Gen.Int[1, 254].Array[4].Select(parts => string.Join('.', parts)),
            Phones.Any.Select(phone => phone.International)
        );
        var texts = Gen.Select(Gen.OneOf("", "go ", "“"), addresses, Gen.OneOf(".", "。", "．", "\u2024"), (start, address, dot) =>
            start + address.Replace(".", dot, StringComparison.Ordinal)
        );

        texts.ForAll(text =>
        {
            var shown = VisitorText.Defuse(text).Normalize(NormalizationForm.FormKC).TrimEnd('.');
            Assert.InRange(shown.Length, 1, 32);
            Assert.Empty(TypedLinks.Find(shown));
            Assert.DoesNotMatch(@"[:@“”。]|\w\.\p{L}|\d\.\d+\.\d+\.\d|(\d ?){7}", shown);
        });
    }

    [Theory]
    [InlineData("spring market")]
    [InlineData("markt 12.12.2026")]
    [InlineData("newsletter 2027-01-15")]
    [InlineData("kanne 1.5 l & 3/4 größe")]
    public void An_ordinary_text_of_a_visitor_is_only_quoted(string text) => Assert.Equal($"“{text}”", VisitorText.Quote(text));
}
