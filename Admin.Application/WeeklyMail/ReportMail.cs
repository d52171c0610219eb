using System.Text.Encodings.Web;
using System.Text.Unicode;
using Admin.Application.Mail;
using Admin.Data.Insights;
using MimeKit;
using MimeKit.Text;
using ProductPlatform.Catalogue;

namespace Admin.Application.WeeklyMail;

/// <summary>Writes a report as text and as HTML. Mail programs need tables and inline styles.</summary>
/// <param name="dashboard">The scheme and host of the dashboard.</param>
/// <param name="key">The key that unsubscribes; null for a user without a subscription.</param>
internal sealed class ReportMail(WeeklyReport report, string dashboard, string? key)
{
    private const string Start = """
        <!DOCTYPE html>
        <html lang="{0}">
        <head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1"><title>{1}</title></head>
        <body style="margin:0;padding:12px;background:#f4f6f8;color:#18212b;font:16px/1.45 Helvetica,Arial,sans-serif">
        <div role="main" style="max-width:540px;margin:0 auto;padding:20px;border-radius:10px;background:#ffffff;word-break:break-word">

        """;

    private const string Logo = """<img src="{0}" alt="" width="{1}" height="{2}" style="display:block;margin-bottom:14px">""";

    private const string Title = """
        <h1 style="margin:0;font-size:22px">{0}</h1>
        <p style="margin:4px 0 0;color:#56616e">{1}</p>

        """;

    private const string Heading = """<h2 style="margin:26px 0 6px;font-size:17px">{0}</h2>""";
    private const string LineStart =
        """<table role="presentation" width="100%" cellspacing="0" style="border-top:1px solid #dde3e9"><tr>""";
    private const string Picture = """<td width="68" style="padding:6px 0"><img src="{0}" alt="" width="56" style="display:block"></td>""";

    private const string TextStart = """<td dir="auto" style="padding:8px 0">""";

    private const string LineEnd = """
        <div style="color:#56616e;font-size:14px">{0}</div></td>
        <td align="right" style="font-size:18px;font-weight:bold;white-space:nowrap">{1}</td></tr></table>

        """;

    private const string Link = """<p style="margin:22px 0 0"><a href="{1}" style="color:{2}">{0}</a></p>""";

    private const string ProductLink = """<a href="{1}" style="color:inherit">{0}</a>""";
    private const double MaxLogoWidth = 240;
    private const double MaxLogoHeight = 56;

    private static readonly HtmlEncoder Encoder = HtmlEncoder.Create(UnicodeRanges.All);

    private string? Unsubscribe => key is null ? null : $"{dashboard}/admin/unsubscribe?key={key}";

    /// <param name="claim">Runs when the server is ready. The mail is sent only if it returns true.</param>
    /// <inheritdoc cref="Mailer.TrySendAsync" path="/returns"/>
    internal Task<MailFailure?> TrySendAsync(Mailer mailer, User user, Func<Task<bool>> claim) =>
        mailer.TrySendAsync(user, $"{report.Title} ({report.Period})", WriteText(), message =>
        {
            message.Body = new MultipartAlternative
            {
                message.Body!,
                new TextPart(TextFormat.Html) { Text = WriteHtml() },
            };
            if (Unsubscribe is not null)
            {
                // RFC 8058
                message.Headers.Add(HeaderId.ListUnsubscribe, $"<{Unsubscribe}>");
                message.Headers.Add(HeaderId.ListUnsubscribePost, "List-Unsubscribe=One-Click");
            }

            return claim();
        });

    internal string WriteHtml()
    {
        var html = new StringBuilder(Fill(Start, Language.Current.Code, report.Title));
        if (report is { Logo: { } source, Shop.Logo: { } logo })
        {
            var scale = Math.Min(MaxLogoWidth / logo.Width, MaxLogoHeight / logo.Height);
            html.Append(Fill(Logo, source, (int)Math.Ceiling(logo.Width * scale), (int)Math.Ceiling(logo.Height * scale)));
        }

        html.Append(Fill(Title, report.Title, report.Period));
        foreach (var section in report.Sections)
        {
            html.Append(Fill(Heading, section.Heading));
            foreach (var line in section.Lines)
            {
                html.Append(LineStart);
                if (line.Picture is not null)
                    html.Append(Fill(Picture, line.Picture));
                html.Append(TextStart);
                html.Append(line.Link is null ? Encoder.Encode(line.Text) : Fill(ProductLink, line.Text, line.Link));
                html.Append(Fill(LineEnd, line.Note, line.Value));
            }
        }

        foreach (var (text, address) in ListLinks())
            html.Append(Fill(Link, text, address, report.Shop.Accent ?? AccentColor.Default));

        return html.Append("</div></body></html>").ToString();
    }

    /// <summary>Encodes all values. Visitors choose the texts of searches and campaigns.</summary>
    private static string Fill(string template, params object[] values) =>
        string.Format(CultureInfo.InvariantCulture, template, [.. values.Select(value => Encoder.Encode($"{value}"))]);

    private static string WriteText(ReportLine line) =>
        $"- {line.Text.ReplaceLineEndings(" ")}"
        + (line.Value == "" ? "" : $": {line.Value}")
        + (line.Note == "" ? "" : $" ({line.Note})")
        + (line.Link is null ? "" : $"\n  {line.Link}");

    private string WriteText()
    {
        string[] paragraphs =
        [
            $"{report.Title}\n{report.Period}",
            .. report.Sections.Select(section => string.Join('\n', section.Lines.Select(WriteText).Prepend(section.Heading))),
            .. ListLinks().Select(link => $"{link.Text}\n{link.Address}"),
        ];
        return string.Join("\n\n", paragraphs) + "\n";
    }

    private IEnumerable<(string Text, string Address)> ListLinks()
    {
        yield return (
            T("Open Insights"),
            $"{dashboard}/admin/likes?from={DayRange.ToText(report.Week.From)}&to={DayRange.ToText(report.Week.To)}"
        );
        if (Unsubscribe is not null)
            yield return (T("Stop the weekly mail"), Unsubscribe);
    }
}
