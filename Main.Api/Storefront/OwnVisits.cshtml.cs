namespace Main.Api.Storefront;

/// <summary>Lets staff leave their browser out of the figures. The page belongs to the shop, because only its scripts can read the choice.</summary>
internal sealed class OwnVisitsModel : PageModel;
