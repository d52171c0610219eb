using Admin.Api.Dashboard.Settings;
using Admin.Api.Dashboard.Users;

namespace Admin.Api.Dashboard;

/// <summary>The account of the signed-in user, who needs no permission for it.</summary>
internal sealed class AccountModel(
    AdminDbContext db,
    OwnAccountOperations own,
    UserManager<User> users,
    Sessions sessions,
    ProviderLogins logins
) : PageModel
{
    internal User Account { get; private set; } = null!;
    internal IReadOnlyList<UserSession> Open { get; private set; } = [];
    internal IReadOnlyList<IdentityUserLogin<int>> Logins { get; private set; } = [];
    internal int RecoveryCodes { get; private set; }
    internal string LanguageCode { get; private set; } = "";
    internal string ZoneId { get; private set; } = "";

    /// <summary>The empty value means the shop's zone here, so UTC needs its name.</summary>
    internal IEnumerable<(string Value, string Label)> Zones =>
        TimeZones.List(HttpContext.ChosenZone()?.Id).Select(zone => (zone.Label, zone.Label)).Distinct();

    internal string DefaultZoneLabel =>
        HttpContext.ShopZone() is { } zone
            ? T("Same as the shop ({0})", Times.GetZoneName(zone))
            : T("Same as this browser ({0})", Times.GetZoneName(HttpContext.BrowserZone()));

    /// <summary>Returns what a user can do, in one sentence; null for a user without these permissions.</summary>
    internal static string? DescribeRights(ClaimsPrincipal user) =>
        user.IsSuperuser() ? T("You can see and change everything.")
        : user.Can(Permissions.ChangeUsers) ? T("You can manage products and users.")
        : user.Can(Permissions.ChangeProducts) ? T("You can see and change products.")
        : user.Can(Permissions.ViewProducts) ? T("You can see products, but not change them.")
        : null;

    public async Task OnGetAsync(CancellationToken cancellationToken)
    {
        Account = await db.Users.AsNoTracking().Include(user => user.Groups).SingleAsync(user => user.Id == User.Id(), cancellationToken);
        Open = await sessions.ListAsync(Account, cancellationToken);
        Logins = await logins.ListAsync(Account.Id, cancellationToken);
        RecoveryCodes = await users.CountRecoveryCodesAsync(Account);
        LanguageCode = Account.Language ?? "";
        ZoneId = Account.TimeZone ?? "";
        FormMerge.Show(ViewData, ListSaved(new UserSettings(Account.Language, Account.TimeZone)));
    }

    /// <summary>Ends one session of the user; without an ID, all sessions except this one.</summary>
    public async Task<IActionResult> OnPostRevokeAsync(string? session, CancellationToken cancellationToken)
    {
        TempData.Add(AccessFlashes.SessionsEnded(await own.EndSessionsAsync(this.Actor, session, User.Session(), cancellationToken)));
        return RedirectToPage();
    }

    public async Task<IActionResult> OnPostDisconnectAsync(string? issuer, string? subject, CancellationToken cancellationToken)
    {
        TempData.Add(AccessFlashes.Disconnected(await own.DisconnectAsync(this.Actor, issuer, subject, User.Session(), cancellationToken)));
        return RedirectToPage();
    }

    /// <summary>Stores the language and the time zone. If a value is empty or unknown, the default applies.</summary>
    public async Task<IActionResult> OnPostSettingsAsync(string? language, string? zone, CancellationToken cancellationToken)
    {
        var browserLanguage = AcceptLanguage.Choose(Request);
        if (await own.ChangeSettingsAsync(this.Actor, Merge, browserLanguage, cancellationToken) is not { } saved)
        {
            await OnGetAsync(cancellationToken);
            LanguageCode = language ?? "";
            ZoneId = zone ?? "";
            return Page();
        }

        CultureInfo.CurrentUICulture = (Language.Find(saved.Language) ?? browserLanguage).Culture;
        TempData.Add(Flash.Done(T("Your settings were saved.")));
        return RedirectToPage();

        UserSettings? Merge(UserSettings stored)
        {
            var merge = FormMerge.From(this, ListSaved(stored));
            language = merge.GetText("language", language);
            zone = merge.GetText("zone", zone);
            return merge.ReportConflicts() ? null : new UserSettings(Language.Find(language)?.Code, Preference.FindZone(zone)?.Id);
        }
    }

    private static SavedField[] ListSaved(UserSettings settings) =>
        [
            SavedField.Line("language", T("Language"), settings.Language) with
            {
                Describe = code => Language.Find(code)?.Name ?? code,
            },
            SavedField.Line("zone", T("Time zone"), settings.Zone),
        ];
}
