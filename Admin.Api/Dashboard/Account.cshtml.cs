using Admin.Api.Dashboard.Settings;
using Admin.Api.Dashboard.SignIn;
using Admin.Data.Sending;

namespace Admin.Api.Dashboard;

/// <summary>The account of the signed-in user, who needs no permission for it.</summary>
internal sealed class AccountModel(
    AdminDbContext db,
    WeeklySubscriptions subscriptions,
    UserManager<User> users,
    Sessions sessions,
    ProviderLogins logins,
    AuditLog audit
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
        await OnGetAsync(cancellationToken);
        var ended = await db.InTransactionAsync(
            async token =>
            {
                var count = 0;
                foreach (var open in Open.Where(open => session is null ? open.Id != User.Session() : open.Id == session))
                    count += await sessions.EndAsync(open.Id, token);
                if (count > 0)
                {
                    audit.Add(
                        HttpContext,
                        AuditKind.SessionsRevoked,
                        AuditText.FromUser(Account.Label),
                        AuditText.FromList(AuditPhrase.SessionsEnded.With(count), AuditPhrase.ByUser)
                    );
                }

                await db.SaveChangesAsync(token);
                return count;
            },
            cancellationToken
        );
        TempData.Add(
            ended > 0
                ? Flash.Done(Counted(ended, "The session was ended.", "{0} sessions were ended."))
                : Flash.Warn(T("That session has already ended."))
        );
        return RedirectToPage();
    }

    public async Task<IActionResult> OnPostDisconnectAsync(string? issuer, string? subject)
    {
        TempData.Add(await logins.DisconnectAsync(HttpContext, User.Id(), issuer, subject));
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

        List<AuditText> changes = [];
        Store(Preference.LanguageCookie, AuditPhrase.Language, Language.Find(language)?.Code);
        Store(Preference.ChosenZoneCookie, AuditPhrase.TimeZone, Preference.FindZone(zone)?.Id);
        if (changes.Count > 0)
            await audit.WriteAsync(HttpContext, AuditKind.SettingsChanged, AuditText.FromUser(User.Name()), AuditText.FromList(changes));
        // The message and the weekly mail are in the chosen language.
        CultureInfo.CurrentUICulture = (Language.Find(language) ?? AcceptLanguage.Choose(Request)).Culture;
        await subscriptions.SetLanguageAsync(User.Id(), Language.Current.Code, HttpContext.RequestAborted);
        TempData.Add(Flash.Done(T("Your settings were saved.")));
        return RedirectToPage();

        void Store(string cookie, AuditPhrase name, string? value)
        {
            if (Request.Cookies[cookie] == value)
                return;

            Preference.Store(Response, cookie, value);
            changes.Add(AuditPhrase.Labeled.With(name, value is null ? AuditPhrase.BrowserDefault : value));
        }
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
