using Admin.Api.Dashboard.Settings;

namespace Admin.Api.Dashboard.Audit;

/// <summary>Translates audit entries by their codes. Entries without known codes are left to <see cref="StoredText"/>.</summary>
internal static class EntryText
{
    internal static string TranslateSubject(AuditEntry entry) =>
        AuditText.Parse(entry.CodedSubject)?.Format(Translate) ?? StoredText.TranslateSubject(entry.Subject);

    internal static string TranslateDetails(AuditEntry entry) =>
        AuditText.Parse(entry.CodedDetails)?.Format(Translate) ?? StoredText.Translate(entry.Details);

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
