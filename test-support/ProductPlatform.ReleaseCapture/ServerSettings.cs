using System.Reflection;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace ProductPlatform.ReleaseCapture;

/// <summary>
/// Adds the two files that only the backup of a server has. The release's <c>install</c> needs a host with systemd, so this class calls the
/// methods with which that command writes them.
/// </summary>
internal static class ServerSettings
{
    /// <summary>The choices of the owner, and the ports that <c>install</c> finds.</summary>
    private const string Site = """
        {
          "host": "shop.example", "adminHost": "admin.shop.example", "email": "owner@shop.example", "webServer": "nginx",
          "ports": { "admin-api": 8000, "main-api": 5000, "admin-worker": 8001, "main-worker": 5001 },
          "trustedProxies": ["203.0.113.0/24"], "shopAliases": ["www.shop.example"]
        }
        """;

    /// <summary>The lines that <c>install</c> adds while it prepares the database and the broker.</summary>
    private const string Servers = """
        ConnectionStrings__maindb=Server=127.0.0.1;Database=maindb;Port=3306;User ID=maindb;Password=Pp1-test;MaximumPoolSize=30;SslMode=None;AllowPublicKeyRetrieval=true
        ConnectionStrings__admindb=Server=127.0.0.1;Database=admindb;Port=3306;User ID=admindb;Password=Pp1-test;MaximumPoolSize=30;SslMode=None;AllowPublicKeyRetrieval=true
        ConnectionStrings__messaging=amqp://productplatform:Pp1-test@127.0.0.1/productplatform
        Messaging__DeliveryLimitPolicy=true

        """;

    private static readonly JsonSerializerOptions Format = new(JsonSerializerDefaults.Web)
    {
        Converters = { new JsonStringEnumConverter() },
    };

    public static void AddToBackup(string checkout, string backup)
    {
        var server = Assembly.LoadFrom(ReleasedPlatform.FindProgram(checkout, "ProductPlatform.Server"));
        var (siteType, settingsType) = (Find("Settings.Site"), Find("Settings.SettingsFile"));
        var site = JsonSerializer.Deserialize(Site, siteType, Format);
        var apply = Find("Settings.InitialSettings").GetMethod("Apply")!;
        var settings = apply.Invoke(null, [Activator.CreateInstance(settingsType, ""), site, null]);
        var toJson = Find("Machine.Files").GetMethod("ToJson")!.MakeGenericMethod(siteType);

        Add(backup, "secrets/server.json", $"{toJson.Invoke(null, [site])}");
        Add(backup, "secrets/productplatform.env", $"{settingsType.GetProperty("Text")!.GetValue(settings)}{Servers}");

        Type Find(string name) => server.GetType($"ProductPlatform.Server.{name}", throwOnError: true)!;
    }

    private static void Add(string backup, string file, string text)
    {
        var content = Encoding.UTF8.GetBytes(text);
        Directory.CreateDirectory(Path.Combine(backup, "secrets"));
        File.WriteAllBytes(Path.Combine(backup, file), content);
        File.AppendAllText(Path.Combine(backup, "SHA256SUMS"), $"{Convert.ToHexStringLower(SHA256.HashData(content))}  {file}\n");
    }
}
