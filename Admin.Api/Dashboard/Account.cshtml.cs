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

    /// <summary>The empty value means the browser's zone here, so UTC needs its name.</summary>
    internal IEnumerable<(string Value, string Label)> Zones =>
        TimeZones.List(HttpContext.ChosenZone()?.Id).Select(zone => (zone.Label, zone.Label)).Distinct();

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
        LanguageCode = Preference.ChosenLanguage(Request)?.Code ?? "";
        ZoneId = HttpContext.ChosenZone()?.Id ?? "";
        FormMerge.Show(ViewData, ListSaved());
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

    /// <summary>Stores the language and the time zone. If a value is empty or unknown, the setting of the browser applies.</summary>
    [SafeToRepeat]
    public async Task<IActionResult> OnPostSettingsAsync(string? language, string? zone)
    {
        var merge = FormMerge.From(this, ListSaved());
        language = merge.GetText("language", language);
        zone = merge.GetText("zone", zone);
        if (merge.ReportConflicts())
        {
            await OnGetAsync(HttpContext.RequestAborted);
            LanguageCode = language ?? "";
            ZoneId = zone ?? "";
            return Page();
        }

        var before = new UserSettings(Request.Cookies[Preference.LanguageCookie], Request.Cookies[Preference.ChosenZoneCookie]);
        var after = new UserSettings(Language.Find(language)?.Code, Preference.FindZone(zone)?.Id);
        if (after.Language != before.Language)
            Preference.Store(Response, Preference.LanguageCookie, after.Language);
        if (after.Zone != before.Zone)
            Preference.Store(Response, Preference.ChosenZoneCookie, after.Zone);

        // The message and the weekly mail are in the chosen language.
        CultureInfo.CurrentUICulture = (Language.Find(language) ?? AcceptLanguage.Choose(Request)).Culture;
        await own.ChangeSettingsAsync(this.Actor, before, after);
        TempData.Add(Flash.Done(T("Your settings were saved.")));
        return RedirectToPage();
    }

    private SavedField[] ListSaved()
    {
        var language = Preference.ChosenLanguage(Request);
        return
        [
            SavedField.Line("language", T("Language"), language?.Code) with
            {
                Describe = code => language?.Name ?? code,
            },
            SavedField.Line("zone", T("Time zone"), HttpContext.ChosenZone()?.Id),
        ];
    }
}
