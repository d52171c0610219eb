namespace ProductPlatform.Catalogue;

/// <summary>Collects declarations, and refuses one that databases or messages would confuse with another.</summary>
public sealed class MemberList
{
    private readonly OrderedDictionary<string, DetailMember> _byName = new(StringComparer.OrdinalIgnoreCase);

    public IReadOnlyList<DetailMember> Members => _byName.Values;

    public DetailMember this[string name] => _byName[name];

    /// <exception cref="ArgumentException">The key is out of range, or the key or the name is in use.</exception>
    public T Add<T>(T member)
        where T : DetailMember
    {
        if (member.Key is < 0 or > MemberSet.MaxKey)
            throw new ArgumentException($"The field '{member.Name}' has the key {member.Key}. Use one from 0 to {MemberSet.MaxKey}.");
        if (Members.FirstOrDefault(other => other.Key == member.Key) is { } owner)
            throw new ArgumentException($"The key {member.Key} belongs to the field '{owner.Name}'. Give '{member.Name}' an unused one.");

        return _byName.TryAdd(member.Name, member)
            ? member
            : throw new ArgumentException($"Two fields have the name '{member.Name}'. Rename the new one.");
    }
}
