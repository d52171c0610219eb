namespace Main.Api.Storefront;

/// <summary>Explains why the form of a like button had no effect in a browser that blocks cookies.</summary>
internal sealed class CookiesModel : PageModel;
