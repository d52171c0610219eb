using System.Net;
using System.Net.Sockets;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;

namespace ProductPlatform.SystemTests.Security;

/// <summary>Tests requests that browsers don't send: unreadable or too large bodies, and unusual cookies and names.</summary>
public sealed class OddRequestTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    [Fact]
    public async Task A_form_that_arrives_too_slowly_is_rejected_with_a_reason()
    {
        await using var app = AdminApp.Start(dashboard.Database, dashboard.Broker, services =>
            services.PostConfigure<KestrelServerOptions>(server =>
                server.Limits.MinRequestBodyDataRate = new MinDataRate(bytesPerSecond: 1000, gracePeriod: TimeSpan.FromSeconds(1.1))
            )
        );
        using var client = new TcpClient();
        await client.ConnectAsync(app.ClientOptions.BaseAddress.Host, app.ClientOptions.BaseAddress.Port);
        await using var stream = client.GetStream();
        await stream.WriteAsync(
            "POST /admin/login HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/x-www-form-urlencoded\r\nContent-Length: 100\r\n\r\na="u8.ToArray()
        );

        using var reader = new StreamReader(stream);
        var answer = await reader.ReadToEndAsync();

        Assert.StartsWith("HTTP/1.1 408 ", answer, StringComparison.Ordinal);
        Assert.Contains("did not arrive in time", answer, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(150)]
    [InlineData(151)]
    [InlineData(254)]
    [InlineData(255)]
    [InlineData(5000)]
    [InlineData(300_000)]
    public async Task An_unknown_name_of_any_length_is_rejected_in_the_same_way(int length)
    {
        foreach (var letter in (string[])["x", "\u00fc", "\u0958", "\ud83c\udf63", "\ufb03"])
        {
            using var anonymous = dashboard.NewVisitor();
            using var response = await anonymous.PostAsync(
                "/admin/login",
                ("username", string.Concat(Enumerable.Repeat(letter, length / letter.Length))),
                ("password", "wrong")
            );
            Assert.Equal(HttpStatusCode.OK, response.StatusCode);
            Assert.Contains("Wrong user name or password", await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("application/x-www-form-urlencoded", "username=%ED%A0%80&password=%FF")]
    [InlineData("application/x-www-form-urlencoded", "username=a%00b&password=%00")]
    [InlineData("application/x-www-form-urlencoded", "%")]
    [InlineData("application/x-www-form-urlencoded; charset=nonsense", "username=a&password=b")]
    [InlineData("application/x-www-form-urlencoded; charset=utf-7", "username=a&password=b")]
    [InlineData("multipart/form-data", "username=a")]
    [InlineData("multipart/form-data; boundary=", "username=a")]
    [InlineData("multipart/form-data; boundary=x", "--x\r\nContent-Disposition: form-data; name=username\r\n")]
    [InlineData("multipart/form-data; boundary=x", "--x\r\n\r\n--x--")]
    [InlineData("application/json", "{\"username\":\"a\"}")]
    [InlineData("nonsense", "a")]
    public async Task An_unreadable_form_returns_400(string contentType, string body)
    {
        using var anonymous = dashboard.NewVisitor();
        foreach (var path in (string[])["/admin/login", "/admin/preferences", "/admin/error/404"])
        {
            using var content = new ByteArrayContent(System.Text.Encoding.ASCII.GetBytes(body));
            content.Headers.TryAddWithoutValidation("Content-Type", contentType);
            await OddInput.AssertNoFaultAsync(await anonymous.Http.PostAsync(path, content), $"{contentType} to {path}");
        }
    }

    [Theory]
    [InlineData("/admin")]
    [InlineData("/admin/likes")]
    [InlineData("/admin/changes")]
    [InlineData("/admin/products/export?format=csv")]
    public async Task A_page_without_a_form_accepts_no_POST_requests(string path)
    {
        using var visitor = await dashboard.VisitAsSuperuserAsync();
        using var response = await visitor.PostAsync(path);
        Assert.Equal(HttpStatusCode.MethodNotAllowed, response.StatusCode);
        Assert.Equal(["GET", "HEAD", "OPTIONS"], response.Content.Headers.Allow);
    }

    [Theory]
    [InlineData(2000, 5)]
    [InlineData(1, 5_000_000)]
    public async Task A_form_that_is_too_large_is_rejected(int fields, int length)
    {
        using var visitor = await dashboard.VisitAsSuperuserAsync();
        var many = Enumerable.Range(0, fields).Select(_ => ("id", new string('1', length))).ToArray();
        foreach (var path in (string[])["/admin/login", "/admin/products/delete", "/admin/users/add"])
        {
            using var response = await visitor.PostAsync(path, many);
            Assert.InRange((int)response.StatusCode, 400, 499);
        }
    }

    [Theory]
    [InlineData("zone", "%00")]
    [InlineData("zone", "..%2f..%2fetc%2fpasswd")]
    [InlineData("zone", "%ED%A0%80")]
    [InlineData("zone", "Europe")]
    [InlineData("zone", "/etc/hostname")]
    [InlineData("zone", "posixrules")]
    [InlineData("zone", "%zz%")]
    [InlineData("theme", "%00")]
    [InlineData("session", "x")]
    [InlineData("sessionC1", "x")]
    [InlineData("session", "chunks-2000000000")]
    [InlineData("flash", "x")]
    [InlineData("flash", "chunks-2000000000")]
    [InlineData("antiforgery", "x")]
    [InlineData("device", "x")]
    public async Task No_cookie_makes_a_page_fail(string name, string value)
    {
        using var anonymous = dashboard.NewVisitor();
        await anonymous.GetAsync("/admin/login");
        var suffix = anonymous.CookieHeader.Split('=')[0]["antiforgery".Length..];
        using var visitor = await dashboard.VisitAsSuperuserAsync();
        foreach (var path in (string[])["/admin/login", "/admin", "/admin/changes"])
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, path);
            request.Headers.Add("Cookie", $"{name}{suffix}={value}; {visitor.CookieHeader}");
            using var http = dashboard.App.NewClient();
            await OddInput.AssertNoFaultAsync(await http.SendAsync(request), $"{path} with {name}={value}");
        }
    }
}
