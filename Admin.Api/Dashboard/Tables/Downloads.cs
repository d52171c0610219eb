using Admin.Importing.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Tables;

internal static class Downloads
{
    /// <summary>Sets the headers of a file whose name contains the time, in the zone of the lists.</summary>
    internal static void StartDownload(this HttpResponse response, string name, string format)
    {
        var context = response.HttpContext;
        var time = ZoneTime.ToLocal(context.UtcNow(), context.Zone()).ToString("yyyyMMdd-HHmmss", CultureInfo.InvariantCulture);
        response.Headers.ContentDisposition = $"attachment; filename=\"{name}-{time}.{format}\"";
    }

    internal static Task SendCsvAsync(this HttpResponse response, string[] columns, IAsyncEnumerable<string[]> rows)
    {
        response.ContentType = "text/csv; charset=utf-8";
        return Csv.WriteAsync(response.Body, columns, rows, response.HttpContext.RequestAborted);
    }

    internal static Task SendWorkbookAsync(this HttpResponse response, string sheet, string[] columns, IAsyncEnumerable<object[]> rows)
    {
        response.ContentType = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";
        return WorkbookWriter.WriteAsync(response.Body, sheet, rows.Prepend([.. columns]), response.HttpContext.RequestAborted);
    }
}
