using Microsoft.Playwright;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.AppHost.Browser;

/// <summary>Steps of a journey through the whole platform.</summary>
internal static class JourneySteps
{
    private const string Draw = """
        async ([drawing, zoom]) => {
            const image = Object.assign(new Image(), { src: `/pictures/${drawing}.svg` });
            await image.decode();
            const canvas = Object.assign(document.createElement('canvas'), { width: 500 * image.width / image.height, height: 500 });
            canvas.getContext('2d').drawImage(image, -zoom, -zoom, canvas.width + 2 * zoom, canvas.height + 2 * zoom);
            return canvas.toDataURL('image/jpeg').split(',')[1];
        }
        """;

    /// <summary>Makes a photo from a drawing of the sample shop.</summary>
    internal static async Task<FilePayload> TakePhotoAsync(this Tab tab, int number, string drawing, int zoom = 0) =>
        new()
        {
            Name = $"IMG_{number}.jpg",
            MimeType = "image/jpeg",
            Buffer = Convert.FromBase64String(await tab.Page.EvaluateAsync<string>(Draw, new object[] { drawing, zoom })),
        };

    /// <summary>Opens a page until it has a text. Events can be in transit, and the shop keeps a page for a second.</summary>
    internal static Task GoUntilAsync(this Tab tab, string path, string text) =>
        Eventually.IsTrueAsync(
            async () =>
            {
                await tab.GoAsync(path);
                return await tab.Page.GetByText(text).CountAsync() > 0;
            },
            $"{path} shows '{text}'"
        );

    /// <summary>Checks a page that was just opened.</summary>
    internal static async Task CheckNewPageAsync(this Tab tab, string name)
    {
        await tab.WaitForLoadAsync();
        Assert.InRange(await tab.MeasureLayoutShiftAsync(), 0, 0.05);
        await tab.CheckPageAsync(name);
    }

    /// <summary>Checks a page on a dark desktop and a light phone. The folder in the variable SCREENSHOTS gets its pictures.</summary>
    internal static async Task CheckPageAsync(this Tab tab, string name)
    {
        foreach (var width in (int[])[1280, 390])
        {
            await tab.Page.SetViewportSizeAsync(width, TabOptions.Height);
            ColorScheme[] schemes = width == 390 ? [ColorScheme.Dark, ColorScheme.Light] : [ColorScheme.Light, ColorScheme.Dark];
            foreach (var scheme in schemes)
            {
                await tab.Page.EmulateMediaAsync(new() { ColorScheme = scheme });
                if (Environment.GetEnvironmentVariable("SCREENSHOTS") is { Length: > 0 } folder)
                    await tab.Page.ScreenshotAsync(new() { Path = Path.Combine(folder, $"{name}-{width}-{scheme}.png") });
            }

            await tab.AssertFitsAsync();
            await tab.AssertAccessibleAsync();
        }
    }
}
