using System.Text.Json;
using ProductPlatform.Catalogue;

namespace ProductPlatform.Messaging.Contracts;

/// <summary>
/// Reads the member <c>details</c> of a product event. An old producer can use these names for values of its own, so an invalid value is
/// ignored unless <c>details</c> has all of its first five members.
/// </summary>
internal static class DetailsReader
{
    /// <summary>Returns the members that the message contains, and their values.</summary>
    /// <exception cref="InvalidMessageException">The producer follows the contract, and a value isn't valid.</exception>
    internal static (MemberSet Members, ProductContent Values) Read(JsonElement body) =>
        body.TryGetProperty("details", out var details) && details.ValueKind == JsonValueKind.Object
            ? ReadMembers(details)
            : (MemberSet.None, ProductContent.Empty);

    /// <inheritdoc cref="Read(JsonElement)"/>
    internal static (MemberSet Members, ProductContent Values) ReadMembers(JsonElement details)
    {
        var (first, values) = ReadFirst(details);
        var (later, laterValues) = ReadLater(details);
        return (first.Union(later), later.Copy(laterValues, values));
    }

    /// <summary>The first five members replace the stored ones together, so a missing one counts as null.</summary>
    private static (MemberSet Members, ProductContent Values) ReadFirst(JsonElement details)
    {
        try
        {
            var values = ProductContent.Empty;
            foreach (var member in MemberSet.First.Members)
            {
                if (FindFirst(details, member.Name) is not { ValueKind: not JsonValueKind.Undefined } json)
                    continue;

                values = Read(member, json, values)
                    ?? throw new InvalidMessageException(
                        "'details' is not valid. The price must be a decimal number, and the other values strings."
                    );
            }

            var isForeign = values == ProductContent.Empty && !details.TryGetProperty("description", out _);
            return (isForeign ? MemberSet.None : MemberSet.First, values);
        }
        // InvalidOperationException means that a text isn't valid Unicode.
        catch (Exception exception) when (exception is InvalidMessageException or InvalidOperationException && !IsComplete(details))
        {
            return (MemberSet.None, ProductContent.Empty);
        }
    }

    /// <summary>Each later member stands for itself. One that is missing or has another type isn't in the result.</summary>
    private static (MemberSet Members, ProductContent Values) ReadLater(JsonElement details)
    {
        try
        {
            var members = MemberSet.None;
            var values = ProductContent.Empty;
            foreach (var member in MemberSet.Known.Except(MemberSet.First).Members)
            {
                if (details.TryGetProperty(member.Name, out var json) && Read(member, json, values) is { } read)
                {
                    members = members.Union(MemberSet.From(member));
                    values = read;
                }
            }

            return (members, values);
        }
        catch (InvalidMessageException) when (!IsComplete(details))
        {
            return (MemberSet.None, ProductContent.Empty);
        }
    }

    /// <summary>Finds one of the first five members without regard to case. A mailto or tel link has a member of its own.</summary>
    private static JsonElement FindFirst(JsonElement details, string name)
    {
        var json = details.EnumerateObject().LastOrDefault(member => member.Name.Equals(name, StringComparison.OrdinalIgnoreCase)).Value;
        var lacksLink = name == ProductMembers.Link.Name && json.ValueKind is JsonValueKind.Undefined or JsonValueKind.Null;
        return lacksLink && details.TryGetProperty("contactLink", out var contact) && contact.ValueKind == JsonValueKind.String
            ? contact
            : json;
    }

    private static ProductContent? Read(DetailMember member, JsonElement json, ProductContent values)
    {
        try
        {
            return member.Parse(json, values);
        }
        catch (FormatException exception)
        {
            throw new InvalidMessageException($"'details.{member.Name}' {exception.Message}");
        }
    }

    private static bool IsComplete(JsonElement details) =>
        MemberSet.First.Members.All(member => details.TryGetProperty(member.Name, out _));
}
