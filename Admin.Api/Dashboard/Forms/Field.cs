namespace Admin.Api.Dashboard.Forms;

/// <summary>A field of a form. <c>_Field</c> renders it with its label, help and errors from the model state.</summary>
internal sealed record Field(string Name, string Label, string? Value = null)
{
    public string Type { get; init; } = "text";
    public string? Help { get; init; }
    public bool Required { get; init; }
    public bool ReadOnly { get; init; }
    public bool First { get; init; }
    public string? Autocomplete { get; init; }
    public int? MaxLength { get; init; }

    /// <summary>The maximum length that the server accepts. The page counts the characters and doesn't cut off the text.</summary>
    public int? Limit { get; init; }
    public string? InputMode { get; init; }
    public string? Placeholder { get; init; }

    /// <summary>The formats that a file field offers.</summary>
    public string? Accept { get; init; }

    /// <summary>The height of a field with several lines.</summary>
    public int? Rows { get; init; }

    /// <summary>The ID of a <c>datalist</c> with suggestions.</summary>
    public string? List { get; init; }

    internal string Id => "id_" + Name.Replace('.', '_');
}

internal sealed record Check(string Name, string Label, bool Checked)
{
    public string? Help { get; init; }
    public bool ReadOnly { get; init; }

    /// <summary>Whether to show text instead of a check box, because the user can't change anything on this page.</summary>
    public bool Plain { get; init; }
    public string Value { get; init; } = "true";
    public string Id { get; init; } = "id_" + Name.Replace('.', '_');
}

internal sealed record Choice(string Name, string Label, string Value, IReadOnlyList<(string Value, string Label)> Options)
{
    public string? Help { get; init; }

    internal string Id => "id_" + Name;
}
