using System.Collections.Immutable;
using System.Globalization;

namespace ProductPlatform.SystemTests.Sequences;

/// <summary>The fields of a product as texts, by the names in its form. A missing value is empty.</summary>
internal sealed record Piece(ImmutableSortedDictionary<string, string> Fields)
{
    internal const string AttributePrefix = "attribute:";

    internal static readonly Piece Empty = new(
        new Dictionary<string, string>
        {
            ["title"] = "",
            ["price"] = "",
            ["category"] = "",
            ["sku"] = "",
            ["availability"] = "available",
            ["visible"] = "true",
        }.ToImmutableSortedDictionary(StringComparer.Ordinal)
    );

    /// <summary>The names of its attributes.</summary>
    internal IEnumerable<string> Attributes =>
        Fields.Keys.Where(key => key.StartsWith(AttributePrefix, StringComparison.Ordinal)).Select(key => key[AttributePrefix.Length..]);

    internal string this[string field] => Fields.GetValueOrDefault(field, "");

    internal static decimal Parse(string price) => decimal.Parse(price, CultureInfo.InvariantCulture);

    internal Piece With(string field, string value) =>
        new(value == "" && !Empty.Fields.ContainsKey(field) ? Fields.Remove(field) : Fields.SetItem(field, value));

    internal string[] GetValues(string attribute) => this[AttributePrefix + attribute].Split("; ", StringSplitOptions.RemoveEmptyEntries);

    internal Piece WithValues(string attribute, IEnumerable<string> values) =>
        With(AttributePrefix + attribute, string.Join("; ", values.Distinct()));

    internal List<string> FindDifferences(Piece other) =>
        [.. Fields.Keys.Union(other.Fields.Keys).Where(field => this[field] != other[field])];

    public override string ToString() => string.Join(", ", Fields.Select(field => $"{field.Key}={field.Value}"));
}

/// <param name="Before">Null if the change has added the product.</param>
/// <param name="Version">That of <paramref name="Before"/>.</param>
internal sealed record Written(int Id, Piece? Before, Piece After, int Version);

/// <summary>A change that can be undone.</summary>
/// <param name="Step">The number of the action that has made it.</param>
internal sealed record ModelChange(int Step, List<Written> Products)
{
    /// <summary>The time by which the dashboard finds the change.</summary>
    internal DateTime At { get; set; }

    /// <summary>Null unless the change has renamed or merged a category, or has undone that.</summary>
    internal MenuRename? Rename { get; set; }
}

/// <summary>What an owner expects of the products. It uses no code of the platform.</summary>
internal sealed class ShopModel
{
    private readonly Dictionary<int, List<(int Step, Piece Piece)>> _versions = [];
    private ModelChange? _current;

    internal ShopModel() => Categories = new CategoryModel(this);

    internal SortedDictionary<int, Piece> Products { get; } = [];
    internal List<ModelChange> Changes { get; } = [];
    internal CategoryModel Categories { get; }
    internal MenuModel Menu { get; } = new();
    internal DealModel Deals { get; } = new();
    internal int Step { get; private set; }

    internal IEnumerable<int> Ids => _versions.Keys.Order();
    internal List<int> Deleted => [.. Ids.Except(Products.Keys)];

    internal IReadOnlyList<(int Step, Piece Piece)> GetVersions(int id) => _versions[id];

    /// <summary>Ends an action, and returns its change if that can be undone.</summary>
    internal ModelChange? EndStep()
    {
        var change = _current;
        _current = null;
        Categories.EndStep();
        Step++;
        return change;
    }

    /// <summary>Adds or replaces a product.</summary>
    /// <param name="returnsTo">The version whose values an undo or a revert brings back.</param>
    internal void Save(int id, Piece piece, int? returnsTo = null)
    {
        if (_current is null)
            Changes.Add(_current = new ModelChange(Step, []));
        _current.Products.Add(new Written(id, Products.GetValueOrDefault(id), piece, _versions.GetValueOrDefault(id)?.Count ?? 0));
        AddVersion(id, Products[id] = piece, returnsTo);
    }

    /// <summary>Changes the products whose field has another value.</summary>
    internal void Set(IEnumerable<int> ids, string field, Func<string, string> change) =>
        Change(ids, piece => piece.With(field, change(piece[field])));

    internal void Change(IEnumerable<int> ids, Func<Piece, Piece> change)
    {
        foreach (var id in ids.Where(id => change(Products[id]).FindDifferences(Products[id]).Count > 0).ToList())
            Save(id, change(Products[id]));
    }

    internal void Delete(int id)
    {
        AddVersion(id, Products[id]);
        Products.Remove(id);
    }

    internal bool IsSkuTaken(string sku, int by) => sku != "" && Products.Any(other => other.Key != by && other.Value["sku"] == sku);

    internal void Rename(string from, string to)
    {
        var isMerge = Categories.InUse.Contains(to);
        if (Categories.Former.Contains(to))
            Categories.Reuse(to);
        Set(Products.Keys.Where(id => Products[id]["category"] == from), "category", _ => to);
        _current!.Rename = Menu.Rename(from, to, isMerge);
        Categories.Rename(from, to);
    }

    /// <param name="shown">The product's category in the dashboard. See <see cref="CategoryModel.Follow"/>.</param>
    internal void Restore(int id, string? shown)
    {
        var (step, piece) = _versions[id][^1];
        piece = piece.With("category", Categories.Follow(piece["category"], step, shown));
        AddVersion(id, Products[id] = IsSkuTaken(piece["sku"], id) ? piece.With("sku", "") : piece);
    }

    /// <summary>The owner accepts what the page proposes, so a sold or reserved product stays so unless nothing else would change.</summary>
    internal void Revert(int id, int version, string? shown)
    {
        var current = Products[id];
        var (step, piece) = _versions[id][version - 1];
        piece = piece.With("visible", current["visible"]).With("category", Categories.Follow(piece["category"], step, shown));
        var isOfferedAgain = current["availability"] == "sold-out" || piece["availability"] == "available";
        if (isOfferedAgain && piece.FindDifferences(current).Count > 1)
            piece = piece.With("availability", current["availability"]);
        if (piece.FindDifferences(current).Count > 0 && !IsSkuTaken(piece["sku"], id))
            Save(id, piece, returnsTo: version);
    }

    /// <returns>The products that keep a part of the change, and whether the undo has changed anything.</returns>
    internal (List<int> Kept, bool HasChanged) Undo(ModelChange change, Func<int, string?> shown)
    {
        var plans = change.Products.ConvertAll(written => (written.Id, Plan: PlanUndo(change, written, shown(written.Id))));
        var usedBefore = Categories.InUse;
        var hasChanged = false;
        foreach (var (id, (piece, _)) in plans.Where(plan => Products.ContainsKey(plan.Id)))
        {
            if (piece is not null && piece.FindDifferences(Products[id]).Count == 0)
                continue;

            hasChanged = true;
            if (piece is null)
                Delete(id);
            else
                Save(id, piece, returnsTo: change.Products.Single(written => written.Id == id).Version);
        }

        if (change.Rename is { } rename && _current is { Products: [var first, ..] })
        {
            _current.Rename = Menu.Undo(rename, first.After["category"], usedBefore, Categories.InUse);
            Categories.Rename(first.Before!["category"], first.After["category"]);
        }

        return ([.. plans.Where(plan => plan.Plan.IsKept).Select(plan => plan.Id)], hasChanged);
    }

    /// <returns>The product after the undo; null if it doesn't exist then.</returns>
    private (Piece? Piece, bool IsKept) PlanUndo(ModelChange change, Written written, string? shown)
    {
        if (!Products.TryGetValue(written.Id, out var piece))
            return (null, IsKept: written.Before is not null);
        if (Deals.Noted.Contains(written.Id) && written.Before is null)
            return (piece, IsKept: true);
        if (written.Before is null)
            return IsAsAdded(piece, written.After, isDeleted: shown is null) ? (null, false) : (piece, true);

        var isKept = false;
        foreach (var field in written.Before.FindDifferences(written.After))
        {
            var wanted = written.Before[field];
            if (field == "category")
                wanted = Categories.FollowForUndo(change, wanted, written.After[field], shown);

            var isBlocked = field == "sku" && IsSkuTaken(wanted, written.Id);
            if (piece[field] == written.After[field] && !isBlocked)
                piece = piece.With(field, wanted);
            isKept |= piece[field] != wanted;
        }

        return (piece, isKept);
    }

    /// <summary>Renaming a category is no work on its products that an undo must protect.</summary>
    private bool IsAsAdded(Piece piece, Piece added, bool isDeleted) =>
        piece
            .FindDifferences(added)
            .TrueForAll(field => field == "category" && (Categories.AreOne(added[field], piece[field]) ?? isDeleted));

    private void AddVersion(int id, Piece piece, int? returnsTo = null)
    {
        _versions.TryAdd(id, []);
        Deals.AddVersion(id, _versions[id].LastOrDefault().Piece, piece, returnsTo);
        _versions[id].Add((Step, piece));
    }
}
