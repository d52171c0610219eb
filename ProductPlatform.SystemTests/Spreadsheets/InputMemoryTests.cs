using System.Text;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Spreadsheets;

/// <summary>Sends inputs of extreme shapes to an Admin.Api whose heap is too small to load them.</summary>
public sealed class InputMemoryTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    private const string Import = "/admin/products/import";

    [Fact]
    public async Task Long_forms_and_wide_rows_are_refused_before_they_are_loaded()
    {
        await using var process = await dashboard.StartProcessAsync(("DOTNET_GCHeapHardLimit", $"{160 * 1024 * 1024:X}"));
        var user = await dashboard.AddUserAsync(added => added.IsSuperuser = true);
        using var visitor = new Visitor(new Uri(process.Url));
        await visitor.SignInAsync(user.UserName!, TestPassword.Text);
        var token = await visitor.TokenAsync();
        var text = new string('x', 3_000_000);
        var fields = Enumerable.Range(0, 20).Select(number => KeyValuePair.Create($"text{number}", text)).ToList();

        foreach (var path in (string[])["/admin/products/add", Import, "/api/pictures"])
        {
            using var form = CreateForm();
            fields.ForEach(field => form.Add(new StringContent(field.Value), field.Key));
            Assert.Equal(413, (await PostAsync(path, form)).Status);
        }

        using var escaped = new FormUrlEncodedContent(fields);
        Assert.Equal(413, (await PostAsync("/admin/products/add", escaped)).Status);

        using var upload = CreateForm();
        upload.Add(new ByteArrayContent(Encoding.ASCII.GetBytes("Title,Price\nMug" + new string(',', 24_000_000))), "file", "wide.csv");
        Assert.Contains("more than 500 columns", (await PostAsync(Import, upload)).Body, StringComparison.Ordinal);

        MultipartFormDataContent CreateForm() => new() { { new StringContent(token), "__RequestVerificationToken" } };

        async Task<(int Status, string Body)> PostAsync(string path, HttpContent content)
        {
            using var response = await visitor.Http.PostAsync(path, content);
            return ((int)response.StatusCode, await response.Content.ReadAsStringAsync());
        }
    }
}
