using ProductPlatform.Catalogue;

namespace Admin.Importing.Columns;

/// <summary>What the reading of a file depends on, besides the file and the user's choices.</summary>
/// <param name="Currency">The shop's currency.</param>
/// <param name="Calendar">The shop's time zone, for the dates that name no offset.</param>
/// <param name="Now">Decides which sale prices apply.</param>
public sealed record ImportSettings(string Currency, ShopCalendar Calendar, DateTimeOffset Now);
