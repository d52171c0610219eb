using System.Security.Cryptography;
using System.Text.RegularExpressions;

namespace ProductPlatform.Server.Settings;

/// <summary>The settings that <c>install</c> writes, apart from those of the database and the broker.</summary>
internal static partial class InitialSettings
{
    private const string RestartCommand = "sudo productplatform restart";

    /// <summary>Existing files name this command, whose patterns match no unit.</summary>
    private const string WrongRestartCommand = "sudo systemctl restart 'productplatform-*-api' 'productplatform-*-worker'";

    private const string Pages = $"See docs/reference/settings.md and docs/server/operate.md in {Paths.Current}/{Paths.Manual}";

    private const string Template = $"""
        # The settings of ProductPlatform. {Pages}
        # Write Name=value, with __ where a name in the manual has a colon.
        # After a change, run: {RestartCommand}

        # A mail server, for alerts and forgotten passwords:
        #Smtp__Host=smtp.example.com
        #Smtp__User=shop@example.com
        #Smtp__Password=
        #Smtp__From=shop@example.com

        # The address of an outside service that warns you when this server stops requesting it:
        #Server__HeartbeatUrl=https://monitor.example.com/ping/your-id

        # Every user of the dashboard must have an authenticator app:
        #SignIn__RequireSecondFactor=true

        SECRET_NAME=

        """;

    /// <summary>Returns the existing settings with the public addresses. Existing secrets and access rules are kept.</summary>
    /// <param name="earlier">The site that the settings have now.</param>
    public static SettingsFile Apply(SettingsFile existing, Site site, Site? earlier = null)
    {
        // The owner can have written connection strings to a new file, and later lines take precedence.
        var settings = IsInUse(existing) ? CorrectComments(existing) : new SettingsFile(Template + existing.Text);
        settings.CorrectServiceNames();
        settings.SetDefault("ASPNETCORE_ENVIRONMENT", "Production");
        settings.SetDefault("Internal__Secret", CreateSecret());
        settings.Set("Storefront__Address", site.Shop);
        settings.Set("Proxy__PublicAddress", site.Dashboard);
        TrustProxies(settings, site.TrustedProxies, earlier?.TrustedProxies ?? []);
        settings.Set("Backups__StatusFile", Paths.BackupStatus);
        if (settings["Pictures__Bucket"] is null)
        {
            // Without the setting, the services of an existing installation use the second folder.
            var folder = Directory.Exists($"{Paths.Home}/.local/share/ProductPlatform/pictures")
                ? ".local/share/ProductPlatform/pictures"
                : "pictures";
            settings.SetDefault("Pictures__Folder", $"{Paths.Home}/{folder}");
        }

        return settings;
    }

    /// <summary>Whether an installation has written the file.</summary>
    public static bool IsInUse(SettingsFile settings) => settings["Internal__Secret"] is not null;

    public static SettingsFile CorrectComments(SettingsFile settings)
    {
        var text = settings.Text.Replace(WrongRestartCommand, RestartCommand, StringComparison.Ordinal);
        return new(NamedPages().Replace(text, Pages));
    }

    /// <summary>
    /// Returns a secret without characters that connection strings, URLs or SQL would have to escape. Its beginning has the kinds of
    /// characters that the password policy of a database server can require.
    /// </summary>
    public static string CreateSecret() => $"Pp1-{RandomNumberGenerator.GetHexString(48, lowercase: true)}";

    /// <summary>Trusts the web server and the proxies in front of it. Entries of the owner are kept.</summary>
    private static void TrustProxies(SettingsFile settings, IReadOnlyList<string> networks, IReadOnlyList<string> earlier)
    {
        settings.Set("Proxy__KnownProxies", string.Join(',', ReadList("Proxy__KnownProxies").Union(["127.0.0.1"])));
        if (networks.Count + earlier.Count > 0)
            settings.Set("Proxy__KnownNetworks", string.Join(',', ReadList("Proxy__KnownNetworks").Except(earlier).Union(networks)));
        if (networks.Count > 0 && settings["Proxy__Hops"] is null or "1")
            settings.Set("Proxy__Hops", "2");

        string[] ReadList(string name) => settings[name]?.Split(',', StringSplitOptions.TrimEntries) ?? [];
    }

    /// <summary>Finds the pages in the first line of an existing file. They can have moved since it was written.</summary>
    [GeneratedRegex(@"(?<=^# The settings of ProductPlatform\. )See docs/[^\r\n]*", RegexOptions.None, 5000)]
    private static partial Regex NamedPages();
}
