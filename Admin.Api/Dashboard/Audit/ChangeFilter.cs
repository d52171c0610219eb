using Admin.Languages;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Audit;

/// <summary>The filter of the changes on a page. The URL contains all of its values, so that users can save and share it.</summary>
/// <param name="visible">The kinds that the user has permissions for.</param>
internal sealed class ChangeFilter(HttpContext context, IQueryCollection query, IReadOnlyList<ChangeKind> visible)
{
    internal const string DateFormat = "yyyy-MM-dd";

    private readonly (string Actor, string Name)[] _otherActors = ActorNames.ListOthers();
    private ShownNames? _names;

    internal IReadOnlyList<ChangeKind> Visible => visible;

    internal string Search { get; } = query.Text("q");

    /// <summary>The user name or the shown name of a user, or a part of it.</summary>
    internal string Who { get; } = query.Text("who");

    /// <summary>The value of a <see cref="ChangeKind"/> or the name of an area; empty for all.</summary>
    internal string Kind { get; } = query.Choice("kind", ChangeKind.All.SelectMany(kind => new[] { kind.Value, kind.Area }));
    internal DateOnly? From { get; } = query.Value("from", ParseDate);
    internal DateOnly? To { get; } = query.Value("to", ParseDate);

    /// <summary>The ID of a product. The filter then shows only its history.</summary>
    internal int? Product { get; } = query.Number("product");
    internal string Subject { get; } = query.Text("subject");

    /// <summary>The page shows changes before this UTC time; null for the newest ones.</summary>
    internal DateTime? Before { get; } =
        Times.FromTicks(long.TryParse(query.Raw("before"), CultureInfo.InvariantCulture, out var ticks) ? ticks : null);

    internal bool IsActive => From is not null || To is not null || Product is not null || (Search + Who + Kind + Subject).Length > 0;

    internal bool HasReversedDates => From > To;

    internal List<RevisionKind> RevisionKinds => Subject.Length > 0 ? [] : SelectKinds(kind => kind.Revision);

    internal List<AuditKind> AuditKinds => Product is not null ? [] : SelectKinds(kind => kind.Entry);

    /// <summary>The UTC times of the changes; the end is exclusive.</summary>
    internal (DateTime Start, DateTime End) Range =>
        (
            From is { } from ? ZoneTime.ToUtc(Clamp(from).ToDateTime(TimeOnly.MinValue), context.Zone()) : DateTime.MinValue,
            To is { } to ? ZoneTime.ToUtc(Clamp(to).AddDays(1).ToDateTime(TimeOnly.MinValue), context.Zone()) : DateTime.MaxValue
        );

    /// <summary>Reads the names of the users once, if the filter has words to compare with them.</summary>
    internal async Task<ShownNames> ReadNamesAsync(AdminDbContext db, CancellationToken cancellationToken) =>
        _names ??= (Who + Search).Length == 0 ? new ShownNames([]) : await ShownNames.ReadAsync(db, _otherActors, cancellationToken);

    /// <param name="isWholeName">Whether <see cref="Who"/> is a user name. Then other names that contain it don't match.</param>
    internal IQueryable<ProductRevision> Apply(IQueryable<ProductRevision> history, ShownNames names, bool isWholeName)
    {
        var revisions = history;
        var kinds = RevisionKinds;
        if (kinds.Count < Enum.GetValues<RevisionKind>().Length)
            revisions = revisions.Where(entry => kinds.Contains(entry.Kind));
        if (Product is { } product)
            revisions = revisions.Where(entry => entry.ProductId == product);
        revisions = isWholeName ? revisions.Where(entry => entry.Actor == Who) : revisions.Search(Who, word =>
            {
                var named = names.Find(word);
                return entry => entry.Actor.Contains(word) || named.Contains(entry.Actor);
            });
        return revisions.Search(Search, word =>
        {
            var id = Numbers.ParsePositive(word.TrimStart('#'));
            var named = names.Find(word);
            // A change of the title is found by the previous title, too.
            return entry =>
                entry.Title.Contains(word)
                || entry.Actor.Contains(word)
                || named.Contains(entry.Actor)
                || entry.ProductId == id
                || history.Any(before =>
                    before.ProductId == entry.ProductId && before.Version == entry.Version - 1 && before.Title.Contains(word)
                );
        });
    }

    /// <inheritdoc cref="Apply(IQueryable{ProductRevision}, ShownNames, bool)"/>
    internal IQueryable<AuditEntry> Apply(IQueryable<AuditEntry> entries, ShownNames names, bool isWholeName)
    {
        var kinds = AuditKinds;
        if (kinds.Count < Enum.GetValues<AuditKind>().Length)
            entries = entries.Where(entry => kinds.Contains(entry.Kind));
        entries = isWholeName
            ? entries.Where(entry => entry.Actor == Who)
            : entries.Search(
                Who,
                word =>
                {
                    var named = names.Find(word);
                    return entry => entry.Actor.Contains(word) || named.Contains(entry.Actor);
                },
                StoredText.FindStored
            );
        if (Subject.Length > 0)
            entries = entries.Where(entry => entry.Subject == Subject);
        return entries.Search(
            Search,
            word =>
            {
                var named = names.Find(word);
                return entry =>
                    entry.Actor.Contains(word)
                    || named.Contains(entry.Actor)
                    || entry.Subject.Contains(word)
                    || entry.Details.Contains(word)
                    || entry.Address == word;
            },
            StoredText.FindStored
        );
    }

    private List<TKind> SelectKinds<TKind>(Func<ChangeKind, TKind?> part)
        where TKind : struct =>
        [.. visible.Where(kind => Kind.Length == 0 || kind.Value == Kind || kind.Area == Kind).Select(part).OfType<TKind>()];

    /// <summary>Avoids years that can't be converted between time zones. A date field sends them while the user types.</summary>
    private static DateOnly Clamp(DateOnly date) => date.AddYears(Math.Clamp(date.Year, 1901, 8999) - date.Year);

    private static DateOnly? ParseDate(string text) =>
        DateOnly.TryParseExact(text, DateFormat, CultureInfo.InvariantCulture, DateTimeStyles.None, out var date) ? date : null;
}
