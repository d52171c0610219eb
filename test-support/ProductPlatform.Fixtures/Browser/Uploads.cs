using System.Text.RegularExpressions;
using Microsoft.Playwright;
using ProductPlatform.Fixtures.Products;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.Fixtures.Browser;

/// <summary>Makes photos and gives them to a page of the dashboard.</summary>
internal static class Uploads
{
    /// <summary>Drops or pastes files on the page as a user would.</summary>
    private const string SendFiles = """
        ([event, files]) => {
            const data = new DataTransfer();
            for (const [name, content] of files)
                data.items.add(new File([Uint8Array.from(atob(content), byte => byte.charCodeAt(0))], name, { type: 'image/png' }));
            if (event === 'paste') dispatchEvent(new ClipboardEvent('paste', { clipboardData: data, cancelable: true }));
            else for (const type of ['dragenter', 'drop']) dispatchEvent(new DragEvent(type, { dataTransfer: data, cancelable: true }));
        }
        """;

    internal static Regex Uploaded() => new("/pictures/[0-9a-f]{32}\\.webp$", default, TimeSpan.FromSeconds(1));

    internal static FilePayload Photo(string name, int seed) =>
        new()
        {
            Name = name,
            MimeType = "image/png",
            Buffer = TestPictures.Png(300, 200, seed),
        };

    /// <summary>Selects photos in the grid, in this order.</summary>
    internal static async Task SelectAsync(Tab tab, params string[] files)
    {
        foreach (var file in files)
            await tab.Page.GetByTitle(file).ClickAsync();
    }

    internal static async Task SendAsync(Tab tab, string type, params FilePayload[] files)
    {
        // The script shows this text when it accepts files.
        await Expect(tab.Page.Locator(".hint").First).ToContainTextAsync("Drop");
        await tab.Page.EvaluateAsync(
            SendFiles,
            new object[] { type, files.Select(file => new[] { file.Name, Convert.ToBase64String(file.Buffer) }).ToArray() }
        );
    }
}
