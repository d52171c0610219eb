using System.Text.Json.Nodes;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.WebServers;

/// <summary>Uses the dashboard through deploy/nginx/productplatform.conf.</summary>
public sealed class NginxDashboardTests(DashboardFixture dashboard) : IDisposable, IClassFixture<DashboardFixture>
{
    private readonly DirectoryInfo _pictures = Directory.CreateTempSubdirectory("nginx-dashboard-");

    [Fact]
    public async Task A_user_signs_in_uploads_a_photo_of_60_MB_and_gets_live_likes()
    {
        var user = await dashboard.AddUserAsync(user => user.IsSuperuser = true);
        await using var app = dashboard.Start(("Pictures:Folder", _pictures.FullName), FrontServer.Known);
        await using var nginx = await FrontServer.StartAsync(FrontServer.BothHosts, shop: null, app.ClientOptions.BaseAddress);
        using var visitor = nginx.CreateVisitor(FrontServer.AdminHost);

        Assert.Equal("/admin", await visitor.SignInAsync(user.UserName!, TestPassword.Text));
        Assert.StartsWith("__Secure-", visitor.CookieHeader, StringComparison.Ordinal);

        using var form = new MultipartFormDataContent
        {
            { new StringContent(await visitor.TokenAsync()), "__RequestVerificationToken" },
            { new ByteArrayContent(TestPictures.JpegOfMegabytes(60)), "file", "chair.jpg" },
        };
        using var upload = await visitor.Http.PostAsync("/admin/products/photos?handler=Upload", form);
        var picture = await upload.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonNode>();
        Assert.Equal(200, await visitor.StatusAsync($"{picture!["image"]}"));

        // With a buffer, nginx would send nothing before the stream ends.
        visitor.Http.DefaultRequestHeaders.Add("Accept", "text/event-stream");
        using var timeout = new CancellationTokenSource(Eventually.Timeout);
        using var events = new StreamReader(await visitor.Http.GetStreamAsync("/admin/likes/live?id=1", timeout.Token));
        Assert.NotNull(await events.ReadLineAsync(timeout.Token));
    }

    public void Dispose() => _pictures.Delete(recursive: true);
}
