using Microsoft.AspNetCore.Html;
using Microsoft.AspNetCore.Mvc.Rendering;
using NodaTime;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Viewers;

/// <summary>Formats times and dates in the culture (<see cref="ViewerCulture"/>) and the time zone of the user.</summary>
internal static class Times
{
    internal static DateTime UtcNow(this HttpContext context) =>
        context.RequestServices.GetRequiredService<TimeProvider>().GetUtcNow().UtcDateTime;

    /// <summary>Returns the UTC time of ticks in a URL; null if there is no such time.</summary>
    internal static DateTime? FromTicks(long? ticks) =>
        ticks >= 0 && ticks <= DateTime.MaxValue.Ticks ? new DateTime(ticks.Value, DateTimeKind.Utc) : null;

    internal static TagBuilder Time(this IHtmlHelper html, DateTime? utc)
    {
        if (utc is not { } known)
        {
            var never = new TagBuilder("span") { Attributes = { ["class"] = "muted" } };
            never.InnerHtml.Append(T("never"));
            return never;
        }

        var zone = html.ViewContext.HttpContext.Zone();
        var local = ZoneTime.ToLocal(known, zone);
        var time = new TagBuilder("time");
        time.Attributes["datetime"] = known.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture);
        time.Attributes["title"] = $"{Date(local)}, {local.ToString("T", PageCulture.Current)} {GetZoneName(zone)}";
        time.InnerHtml.Append(Moment(local) + (zone == DateTimeZone.Utc ? " UTC" : ""));
        return time;
    }

    /// <summary>Shows times of the last week as "2 h ago". The title contains the exact time.</summary>
    internal static TagBuilder Ago(this IHtmlHelper html, DateTime? utc)
    {
        var time = html.Time(utc);
        if (html.ViewContext.HttpContext.UtcNow() - utc is not { } passed || passed < TimeSpan.Zero || passed >= TimeSpan.FromDays(7))
            return time;

        time.InnerHtml.SetContent(
            passed.TotalMinutes < 1 ? T("just now")
            : passed.TotalHours < 1 ? T("{0} min ago", (int)passed.TotalMinutes)
            : passed.TotalDays < 1 ? T("{0} h ago", (int)passed.TotalHours)
            : Counted((int)passed.TotalDays, "{0} day ago", "{0} days ago")
        );
        return time;
    }

    internal static string Date(DateTime local) => local.ToString("d", PageCulture.Current);

    internal static string Moment(DateTime local) => $"{Date(local)}, {local.ToString("t", PageCulture.Current)}";

    internal static string GetZoneName(DateTimeZone zone) => zone.Id;
}
