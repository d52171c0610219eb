namespace ProductPlatform.Text.Links;

/// <summary>An argument of a link that someone has typed, such as the subject of a mail.</summary>
/// <param name="Name">In lower case.</param>
/// <param name="Value">As typed, so it can have percent signs as well as spaces.</param>
public readonly record struct LinkField(string Name, string Value)
{
    /// <summary>Reads the part after the question mark. A number sign, and an ampersand without a name after it, belong to the value.</summary>
    public static List<LinkField> Parse(string query)
    {
        List<LinkField> fields = [];
        foreach (var part in query.Replace("&amp;", "&", StringComparison.Ordinal).Split('&', StringSplitOptions.RemoveEmptyEntries))
        {
            if (part.Split('=', 2) is [{ Length: > 0 } name, var value] && name.All(sign => char.IsAsciiLetter(sign) || sign is '_' or '-'))
                fields.Add(new LinkField(name.ToLowerInvariant(), value));
            else if (fields is [.., var last])
                fields[^1] = last with { Value = $"{last.Value}&{part}" };
        }

        return fields;
    }
}
