using Main.Api.Catalogue;
using Microsoft.AspNetCore.Mvc.ViewFeatures;

namespace Main.Api.Likes;

internal sealed record LikeMessage(int Product, string Kind, string Text)
{
    private const string ProductKey = "product";
    private const string OutcomeKey = "answer";

    internal static LikeMessage From(int product, LikeOutcome outcome) =>
        outcome switch
        {
            LikeOutcome.Liked => new(product, "good", T("You like this.")),
            LikeOutcome.AlreadyLiked => new(product, "info", T("You already like this.")),
            LikeOutcome.Unliked or LikeOutcome.NotLiked => new(product, "good", T("You no longer like this.")),
            LikeOutcome.TooManyNewVisitors => new(
                product,
                "bad",
                T("Too many new visitors from your network have liked this product. Try again in an hour.")
            ),
            LikeOutcome.CookieMissing => new(product, "info", T("Hearts need cookies. Allow them for this shop, then reload the page.")),
            LikeOutcome.UnknownProduct => new(product, "bad", T("This product is gone.")),
            _ => new(product, "bad", T("That did not work. Please try again.")),
        };

    internal static void Save(ITempDataDictionary data, int product, LikeOutcome outcome)
    {
        data[ProductKey] = product;
        data[OutcomeKey] = (int)outcome;
        data.Save();
    }

    /// <summary>Reads TempData only if its cookie exists, because the response would otherwise have a Set-Cookie header.</summary>
    internal static LikeMessage? Take(PageModel page) =>
        page.Request.Cookies.ContainsKey(HeartCookies.Message)
        && page.TempData[ProductKey] is int product
        && page.TempData[OutcomeKey] is int outcome
            ? From(product, (LikeOutcome)outcome)
            : null;
}

/// <summary>The model of the fragment <c>_LikeForm</c>, which shows a like button.</summary>
/// <param name="List">The list that contains the button; null on the page of a product.</param>
internal sealed record LikeForm(Item Item, bool IsLiked, LikeMessage? Message, CatalogueQuery? List)
{
    /// <summary>The other product on whose page the button is.</summary>
    internal int? Beside { get; init; }
}
