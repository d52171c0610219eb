using ProductPlatform.Server.Servers;

namespace ProductPlatform.UnitTests.OneServer;

/// <summary>Tests which accounts a refusal in the log of Caddy 2.6.2 concerns. <c>./test install</c> renews a certificate after one.</summary>
public sealed class CaddyAccountsTests : IDisposable
{
    private const string Email = "Owner+x@shop.test";
    private const string Issuer = "127.0.0.1:14000-dir";
    private const string Refusal = $$"""
        {"level":"error","ts":1799106046.6151717,"logger":"tls.renew","msg":"could not get certificate from issuer","identifier":"a.test","issuer":"{{Issuer}}","error":"HTTP 400 urn:ietf:params:acme:error:malformed - JWS verification error: square/go-jose: error in cryptographic primitive"}
        """;

    private static readonly DateTime Before = DateTime.UnixEpoch.AddSeconds(1799106046);

    private readonly string _folder = Directory.CreateTempSubdirectory("productplatform-acme-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void A_refusal_concerns_the_account_of_the_shop_at_that_authority()
    {
        var account = AddAccount("127.0.0.1-14000-dir", Before);
        AddAccount("127.0.0.1-14000-dir", Before, "blogger@shop.test");
        AddAccount("acme.zerossl.com-v2-dv90", Before);

        Assert.Equal([account], Find($"Started caddy.service - Caddy.\n{Refusal}\n{Refusal}"));
    }

    [Fact]
    public void The_account_that_has_replaced_a_refused_one_stays()
    {
        AddAccount("127.0.0.1-14000-dir", Before.AddSeconds(1));

        Assert.Empty(Find(Refusal));
    }

    [Theory]
    [InlineData("\"a.test\"", "\"blog.test\"")]
    [InlineData("JWS verification error", "too many certificates")]
    [InlineData("1799106046.6151717", "\"2027-01-04T23:40:46Z\"")]
    [InlineData("1799106046.6151717", "1799106046615171700")]
    public void The_account_stays_after_the_failure_of_another_site_for_another_reason_or_at_an_unknown_time(string text, string other)
    {
        AddAccount("127.0.0.1-14000-dir", Before);

        Assert.Empty(Find(Refusal.Replace(text, other, StringComparison.Ordinal)));
    }

    [Fact]
    public void A_refusal_of_Lets_Encrypt_can_be_one_of_its_staging_environment()
    {
        const string production = "acme-v02.api.letsencrypt.org-directory";
        string[] accounts = [AddAccount(production, Before), AddAccount("acme-staging-v02.api.letsencrypt.org-directory", Before)];

        Assert.Equal(accounts, Find(Refusal.Replace(Issuer, production, StringComparison.Ordinal)));
    }

    private List<string> Find(string log) => CaddyAccounts.FindRefused(log, _folder, Email, ["a.test", "admin.a.test"]);

    private string AddAccount(string authority, DateTime created, string user = "owner_plus_x@shop.test")
    {
        var account = Directory.CreateDirectory(Path.Combine(_folder, authority, "users", user));
        account.LastWriteTimeUtc = created;
        return account.FullName;
    }
}
