namespace Admin.Data.Lists;

/// <summary>A named filter and sort order of a dashboard list.</summary>
public sealed class SavedFilter
{
    public const int NameLength = 80;
    public const int QueryLength = 1500;

    public int Id { get; private set; }

    /// <summary>The owner. No other user sees the filter. It is deleted with the account.</summary>
    public int UserId { get; init; }
    public required string List { get; init; }
    public required string Name { get; set; }

    /// <summary>The query string of the list's URL, including the question mark.</summary>
    public required string Query { get; set; }
}
