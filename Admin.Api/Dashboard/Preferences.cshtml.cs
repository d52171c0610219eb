namespace Admin.Api.Dashboard;

/// <summary>Sets the theme and the side bar for browsers without JavaScript, and the view of the products, and closes a notice.</summary>
[AllowAnonymous]
internal sealed class PreferencesModel : PageModel
{
    public NotFoundResult OnGet() => NotFound();

    [SafeToRepeat]
    public IActionResult OnPost(string? theme, string? side, string? view, bool closePasswordNotice, bool closeNextSteps, string? back)
    {
        if (theme is not null && Preference.Themes.Contains(theme))
            Preference.Store(Response, Preference.ThemeCookie, theme);
        if (side is not null && Preference.Sides.Contains(side))
            Preference.Store(Response, Preference.SideCookie, side);
        if (view is not null && Preference.Views.Contains(view))
            Preference.Store(Response, Preference.ViewCookie, view);
        if (closePasswordNotice)
            Preference.Store(Response, Preference.PasswordNoticeCookie, "closed");
        if (closeNextSteps)
            Preference.Store(Response, Preference.NextStepsCookie, "closed");
        return LocalRedirect(Addresses.OrRoot(back));
    }
}
