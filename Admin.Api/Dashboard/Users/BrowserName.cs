namespace Admin.Api.Dashboard.Users;

/// <summary>Finds the common name of a browser in its <c>User-Agent</c>, so that users recognize their sessions.</summary>
internal static class BrowserName
{
    // The order matters, because browsers also contain the names of those after them.
    private static readonly (string Sign, string Name)[] Browsers =
    [
        ("Edg/", "Edge"),
        ("EdgA/", "Edge"),
        ("EdgiOS/", "Edge"),
        ("OPR/", "Opera"),
        ("OPT/", "Opera"),
        ("FxiOS/", "Firefox"),
        ("CriOS/", "Chrome"),
        ("Firefox/", "Firefox"),
        ("Chrome/", "Chrome"),
        ("Version/", "Safari"),
    ];

    private static readonly (string Sign, string Name)[] Systems =
    [
        ("Android", "Android"),
        ("iPhone", "iPhone"),
        ("iPad", "iPad"),
        ("Windows", "Windows"),
        ("Mac OS X", "macOS"),
        ("CrOS", "ChromeOS"),
        ("Linux", "Linux"),
    ];

    internal static string Parse(string agent)
    {
        var (sign, name) = Browsers.FirstOrDefault(browser => agent.Contains(browser.Sign, StringComparison.Ordinal));
        if (name is null)
            return agent.Length > 0 ? agent : T("unknown");

        var begin = agent.IndexOf(sign, StringComparison.Ordinal) + sign.Length;
        var version = string.Concat(agent.Skip(begin).TakeWhile(char.IsAsciiDigit));
        var system = Systems.FirstOrDefault(known => agent.Contains(known.Sign, StringComparison.Ordinal)).Name;
        var browser = $"{name} {version}".TrimEnd();
        return system is null ? browser : T("{0} on {1}", browser, system);
    }
}
