using Admin.Api.Dashboard.Settings;
using Microsoft.AspNetCore.WebUtilities;

namespace Admin.Api.Dashboard.Audit;

/// <summary>Translates audit entries by their codes. Entries without known codes are left to <see cref="StoredText"/>.</summary>
internal static class EntryText
{
    internal static string TranslateSubject(AuditEntry entry) =>
        AuditText.Parse(entry.CodedSubject)?.Format(Translate) ?? StoredText.TranslateSubject(entry.Subject);

    internal static string TranslateDetails(AuditEntry entry) =>
        entry.Kind == AuditKind.Exported
            ? DescribeExport(entry.Details)
            : AuditText.Parse(entry.CodedDetails)?.Format(Translate) ?? StoredText.Translate(entry.Details);

    /// <summary>An export is stored as its format and its query, such as <c>csv?format=csv&amp;q=mug</c>. This gives "CSV, mug".</summary>
    private static string DescribeExport(string details)
    {
        var parts = details.Split('?', 2);
        var filters = QueryHelpers
            .ParseQuery(parts.ElementAtOrDefault(1))
            .Where(argument => argument.Key is not ("format" or "columns" or "sort" or "page") && argument.Value != "");
        var format = parts[0] == "xlsx" ? "Excel" : parts[0].ToUpperInvariant();
        return string.Join(", ", filters.Select(filter => filter.Value.ToString()).Prepend(format));
    }

    private static string Translate(AuditPhrase phrase, string[] arguments)
    {
        if (phrase == AuditPhrase.Role)
            return Roles.GetLabel(arguments[0]);
        if (phrase == AuditPhrase.Permission && Permissions.All.FirstOrDefault(known => known.Name == arguments[0]) is { } permission)
            return T(permission.Label);
        if (phrase == AuditPhrase.Setting && ShopSetting.Find(arguments[0]) is { } setting)
            return setting.Label;

        return T(phrase.English, [.. arguments]);
    }
}
