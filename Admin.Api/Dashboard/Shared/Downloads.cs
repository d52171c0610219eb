namespace Admin.Api.Dashboard.Shared;

internal static class Downloads
{
    /// <summary>Sets the headers of a file whose name contains the time.</summary>
    internal static void StartDownload(this HttpResponse response, string name, string format)
    {
        var time = response.HttpContext.UtcNow().ToString("yyyyMMdd-HHmmss", CultureInfo.InvariantCulture);
        response.Headers.ContentDisposition = $"attachment; filename=\"{name}-{time}.{format}\"";
    }
}
