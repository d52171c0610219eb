namespace Admin.Api.Dashboard.TextPages;

/// <summary>
/// The starting text of a privacy page. Keep it in line with docs/reference/shop.md#what-is-stored-about-a-visitor and
/// docs/reference/insights.md#what-is-stored.
/// </summary>
internal static class PrivacyText
{
    internal static string Create(bool countsVisits) => string.Join("\n\n", CreateParagraphs(countsVisits));

    private static string[] CreateParagraphs(bool countsVisits) =>
        [
            "# " + T("Who is responsible"),
            T("[Your name, postal address and email address]"),
            "# " + T("When you look around"),
            T(
                "You need no account, and you get no cookie. Our server receives your IP address to send you the pages. [Name your hosting provider, and say how long its logs are kept.]"
            ),
            T(
                "If a picture is stored on another site, your browser loads it from there, and that site receives your IP address. Buttons and links can also lead to other sites."
            ),
            .. countsVisits ? DescribeCounting() : [],
            "# " + T("When you like a product"),
            "- "
                + T(
                    "The cookie {0} contains a random value by which we recognize your likes. It expires 400 days after your last like.",
                    "visitor-shop-…"
                ),
            "- "
                + T(
                    "Your browser keeps the list of your likes in its local storage. The cookie {0} marks this list as current for up to 7 days.",
                    "hearts-shop-…"
                ),
            "- " + T("Without JavaScript, the cookie {0} carries a message to the next page.", "message-shop-…"),
            "- " + T("We store the product, the time and a hash of the random value until you remove the like."),
            "- " + T("To limit abuse, the server counts likes per IP address in its memory for one hour."),
            "# " + T("Your rights"),
            T(
                "You can remove your likes in the shop and delete the cookies in your browser at any time. [Add the legal basis, the rights of visitors and the supervisory authority for your country.]"
            ),
        ];

    private static string[] DescribeCounting() =>
        [
            "# " + T("What we count"),
            T(
                "Your browser tells us from which site you come, which product you open, whether you select its button, and what you search for. We keep only sums for each day, without a cookie, your IP address or the time. Searches that look like an email address or a phone number are dropped."
            ),
            T("If your link or QR code has the name of a campaign, such as that of a flyer, we count this name too."),
            T("To limit abuse, the server counts these reports by a hash of the IP address in its memory for one hour."),
        ];
}
