using Admin.Data.Consistency;
using ProductPlatform.Processes.CommandLine;

namespace Admin.Worker.Consistency;

/// <summary>Describes differences for an operator. The text has IDs and no titles, because health checks can be public.</summary>
internal static class DifferenceText
{
    private const int MaxIds = 5;

    /// <returns>Null if there are no differences.</returns>
    internal static string? Describe(List<Difference> differences, PrintedCommands commands, bool mayRepair)
    {
        var groups = differences
            .GroupBy(row => (row.Cause, IsLike: row.Kind == SubjectKind.Like), row => row.Subject)
            .OrderBy(group => group.Key);
        return differences.Count == 0
            ? null
            : string.Join(' ', groups.Select(group => Explain(group.Key.Cause, group.Key.IsLike, Name(group))));

        string Explain(DifferenceCause cause, bool isLike, string subjects)
        {
            var correction = commands.Create("admin-worker", isLike ? ["reconcile", "--repair"] : ["resync"]);
            var letters = commands.Create(isLike ? "admin-worker" : "main-worker", "dead-letters", "list");
            var receiver = isLike ? "Admin" : "Main";
            return cause switch
            {
                DifferenceCause.MainIsAhead =>
                    $"Main has changes of {subjects} that Admin lacks: Admin was restored, or another producer uses the same IDs. "
                        + $"To overwrite these changes, and delete all products that only Main has, run '{correction}'.",
                DifferenceCause.Undecided => $"Admin can't tell whether it has counted {subjects}. "
                    + $"To set all counts to Main's likes, without those of other producers, run '{correction}'.",
                DifferenceCause.Refused => $"{receiver} can't apply the events for {subjects}. The log of Admin.Worker has the reason. "
                    + $"Remove it, and replay any dead letters: '{letters}'.",
                DifferenceCause.Locked =>
                    $"{receiver} can't apply the events for {subjects}. End the transaction that holds a lock in its database.",
                DifferenceCause.LostInMain =>
                    $"Main lacks some of {subjects} that Admin has counted: Main was restored, or an import isn't finished. "
                        + $"To subtract them, and those of other producers, run '{correction}'.",
                _ when mayRepair => $"{receiver} lacks events for {subjects}. A later round delivers them.",
                _ => $"{receiver} lacks events for {subjects}. Set Consistency:Repair to true, "
                    + $"or run '{correction}', which also removes the data of other producers.",
            };
        }
    }

    /// <summary>Returns a text such as "products 1, 2; the settings".</summary>
    internal static string Name(IEnumerable<Subject> subjects) =>
        string.Join(
            "; ",
            subjects
                .GroupBy(subject => subject.Kind, subject => subject.Id)
                .OrderBy(ids => ids.Key)
                .Select(ids =>
                    ids.Key switch
                    {
                        SubjectKind.Product => List("product", [.. ids]),
                        SubjectKind.Page => List("page", [.. ids]),
                        SubjectKind.Like => $"the likes of {List("product", [.. ids])}",
                        SubjectKind.Renames => "the renamed categories",
                        _ => "the settings",
                    }
                )
        );

    private static string List(string noun, List<int> ids) =>
        ids.Count switch
        {
            1 => $"{noun} {ids[0]}",
            <= MaxIds => $"{noun}s {string.Join(", ", ids.Order())}",
            _ => $"{ids.Count} {noun}s ({string.Join(", ", ids.Order().Take(MaxIds))} and others)",
        };
}
