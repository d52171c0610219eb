using System.Collections.Frozen;

namespace Admin.Data.Insights;

/// <summary>Names the well-known sites whose visitors arrive from several hosts and Android apps.</summary>
internal static class KnownSites
{
    /// <summary>A host includes those below it, unless they are listed too. An asterisk stands for com and the ending of a country.</summary>
    private static readonly (string Name, string Hosts)[] Sites =
    [
        ("Bing", "bing.com"),
        ("Bluesky", "bsky.app xyz.blueskyweb.app"),
        ("ChatGPT", "chatgpt.com chat.openai.com com.openai.chatgpt"),
        ("Copilot", "copilot.com copilot.microsoft.com"),
        ("DuckDuckGo", "duckduckgo.com"),
        ("Ecosia", "ecosia.org"),
        ("Etsy", "etsy.com com.etsy.android"),
        ("Facebook", "facebook.com fb.com fb.me messenger.com com.facebook.katana com.facebook.lite com.facebook.orca"),
        ("Gmail", "mail.google.com com.google.android.gm"),
        ("Google", "google.* com.google.android.googlequicksearchbox"),
        ("Google Sites", "sites.google.com"),
        ("Instagram", "instagram.com com.instagram.android"),
        ("LinkedIn", "linkedin.com lnkd.in com.linkedin.android"),
        ("Outlook", "outlook.live.com outlook.office.com com.microsoft.office.outlook"),
        ("Perplexity", "perplexity.ai"),
        ("Pinterest", "pinterest.* pin.it com.pinterest"),
        ("Reddit", "reddit.com com.reddit.frontpage"),
        ("Telegram", "t.me telegram.org org.telegram.messenger"),
        ("Threads", "threads.net threads.com"),
        ("TikTok", "tiktok.com com.zhiliaoapp.musically"),
        ("WhatsApp", "whatsapp.com wa.me com.whatsapp"),
        ("X", "x.com t.co twitter.com com.twitter.android"),
        ("Yahoo", "yahoo.*"),
        ("YouTube", "youtube.com youtu.be com.google.android.youtube"),
    ];

    private static readonly FrozenDictionary<string, string> NameByHost = Sites
        .SelectMany(site => site.Hosts.Split(' '), (site, host) => KeyValuePair.Create(host, site.Name))
        .ToFrozenDictionary();

    internal static string? Find(string host)
    {
        for (var labels = host.Split('.'); labels.Length > 1; labels = labels[1..])
        {
            var hasUsualEnding = labels is [_, "com" or { Length: 2 }] or [_, "co" or "com", { Length: 2 }];
            if (
                NameByHost.TryGetValue(string.Join('.', labels), out var name)
                || (hasUsualEnding && NameByHost.TryGetValue(labels[0] + ".*", out name))
            )
            {
                return name;
            }
        }

        return null;
    }
}
