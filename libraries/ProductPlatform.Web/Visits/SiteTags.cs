using System.Collections.Frozen;

namespace ProductPlatform.Web.Visits;

/// <summary>The values of <c>utm_source</c> that sites add to links by themselves. They name a source, and are no campaign of the owner.</summary>
public static class SiteTags
{
    private static readonly FrozenDictionary<string, string> HostsByTag = new Dictionary<string, string>
    {
        ["ig"] = "instagram.com",
        ["igshopping"] = "instagram.com",
        ["ig_web_copy_link"] = "instagram.com",
        ["ig_story_item_share"] = "instagram.com",
        ["fb"] = "facebook.com",
        ["msg"] = "messenger.com",
        ["chatgpt.com"] = "chatgpt.com",
        ["openai"] = "chatgpt.com",
        ["copilot.com"] = "copilot.com",
        ["perplexity"] = "perplexity.ai",
        ["perplexity.ai"] = "perplexity.ai",
    }.ToFrozenDictionary();

    /// <param name="campaign">A result of <see cref="SearchedText.Normalize"/>.</param>
    /// <returns>Null for a campaign of the owner.</returns>
    public static string? FindHost(string? campaign) => campaign is null ? null : HostsByTag.GetValueOrDefault(campaign);
}
