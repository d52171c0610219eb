using System.Net.Http.Headers;
using System.Text;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Fixtures.Products;

/// <summary>Imports files as a user does.</summary>
internal static class ImportSteps
{
    internal const string Import = "/admin/products/import";

    internal static Task<string> PreviewAsync(Visitor visitor, string file) => PreviewAsync(visitor, Encoding.UTF8.GetBytes(file));

    /// <summary>Returns the ID of the upload, which the preview submits.</summary>
    internal static string Previewed(string preview) => preview.Split("name=\"previewed\" value=\"")[1].Split('"')[0];

    /// <summary>Previews and imports a file. Returns the page with the result.</summary>
    internal static async Task<string> ImportAsync(Visitor visitor, byte[] file, params (string, string)[] answers)
    {
        var preview = await PreviewAsync(visitor, file);
        using var imported = await visitor.PostAsync(Import, [("previewed", Previewed(preview)), ("apply", "true"), .. answers]);
        return await visitor.ReadAsync(imported.Headers.Location!.OriginalString);
    }

    internal static async Task<string> PreviewAsync(Visitor visitor, byte[] file)
    {
        using var form = new MultipartFormDataContent
        {
            { new StringContent(await visitor.FieldAsync(Import, "__RequestVerificationToken")), "__RequestVerificationToken" },
            {
                new ByteArrayContent(file) { Headers = { ContentType = new MediaTypeHeaderValue("text/csv") } },
                "file",
                "products.csv"
            },
        };
        using var response = await visitor.Http.PostAsync(Import, form);
        return System.Net.WebUtility.HtmlDecode(await response.Content.ReadAsStringAsync());
    }
}
