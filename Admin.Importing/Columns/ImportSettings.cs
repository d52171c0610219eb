namespace Admin.Importing.Columns;

/// <summary>What the reading of a file depends on, besides the file and the user's choices.</summary>
/// <param name="HasPreview">Whether a person checks the result before it is saved. Otherwise, nothing is guessed.</param>
/// <param name="Currency">The shop's currency.</param>
/// <param name="Today">Decides which sale prices apply.</param>
public sealed record ImportSettings(bool HasPreview, string Currency, DateOnly Today);
