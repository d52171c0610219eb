namespace Admin.Application.Users;

/// <summary>Updates a collection and changes only the items that differ.</summary>
internal static class Changes
{
    /// <summary>Updates <paramref name="current"/> by the names of its items, and describes the added and removed ones.</summary>
    internal static IEnumerable<AuditText> Apply<T>(
        ICollection<T> current,
        IReadOnlyCollection<string> wanted,
        Func<T, string> name,
        Func<string, T> create,
        Func<string, AuditText> describe
    )
    {
        var removed = current.Where(item => !wanted.Contains(name(item))).ToList();
        var added = wanted.Except(current.Select(name)).ToList();
        removed.ForEach(item => current.Remove(item));
        added.ForEach(item => current.Add(create(item)));
        return
        [
            .. added.Select(item => AuditPhrase.Granted.With(describe(item))),
            .. removed.Select(item => AuditPhrase.Revoked.With(describe(name(item)))),
        ];
    }
}
