namespace Admin.Api.Dashboard.Audit;

/// <summary>The products of a bulk change, and the button that undoes it.</summary>
[Authorize(Policy = Permissions.ViewProducts)]
internal sealed class BatchModel(AdminDbContext db, ProductUndo undo) : PageModel
{
    private const int PageSize = 100;

    private static readonly (RevisionKind Kind, string Permission)[] Undos =
    [
        (RevisionKind.Updated, Permissions.ChangeProducts),
        (RevisionKind.Created, Permissions.DeleteProducts),
        (RevisionKind.Deleted, Permissions.AddProducts),
    ];

    [FromQuery(Name = "at")]
    public long At { get; set; }

    [FromQuery(Name = "who")]
    public string? Who { get; set; }

    /// <summary>The last entry of the previous page.</summary>
    [FromQuery(Name = "after")]
    public long After { get; set; }

    /// <summary>Whether the page lists only the products of which an undo leaves a part of the change.</summary>
    [FromQuery(Name = "kept")]
    public bool OnlyKept { get; set; }

    internal Change Change { get; private set; } = null!;
    internal IReadOnlyList<ChangedRevision> Rows { get; private set; } = [];
    internal bool HasMore { get; private set; }

    /// <summary>With <see cref="OnlyKept"/>, the current state of each row's product, by its ID.</summary>
    internal Dictionary<int, UndoStep> Kept { get; private set; } = [];

    /// <summary>Whether the viewer has the permission to undo at least a part of the change, regardless of later changes.</summary>
    internal bool HasPermission { get; private set; }

    /// <summary>The changes that the viewer is allowed to undo, and of which something is left to undo.</summary>
    internal List<RevisionKind> Undoable { get; } = [];

    /// <summary>Only its author can restore the products of a deletion as a whole.</summary>
    internal bool IsOwn => Who == User.Name();

    internal bool MayUndo => this.Actor.MayUndoChangesOf(Who!);

    public async Task<IActionResult> OnGetAsync(CancellationToken cancellationToken)
    {
        if (Times.FromTicks(At) is not { } at || Who is null)
            return NotFound();

        var revisions = db.ProductHistory.AsNoTracking().Where(entry => entry.ChangedAt == at && entry.Actor == Who);
        var imports = db.AuditLog.AsNoTracking().Where(entry => entry.Actor == Who && entry.Kind == AuditKind.Imported);
        var changes = await new ChangeReader(db).ReadAsync(revisions, imports, [at], countAll: false, cancellationToken);
        if (changes is not [{ Products.Count: > 0 } change])
            return NotFound();

        // Also describe a single product as a bulk change.
        Change = change with { Example = null };
        foreach (var (kind, permission) in Undos)
        {
            if (!User.Can(permission) || !change.Products.Any(count => count.Kind == kind))
                continue;

            HasPermission = true;
            if (await undo.CanUndoAsync(at, Who, kind, cancellationToken))
                Undoable.Add(kind);
        }

        var rows = OnlyKept
            ? await ReadKeptAsync(at, Who, cancellationToken)
            : await revisions
                .Where(entry => entry.Id > After)
                .OrderBy(entry => entry.Id)
                .Take(PageSize + 1)
                .ReadWithPreviousAsync(db, cancellationToken);
        HasMore = rows.Count > PageSize;
        Rows = rows[..Math.Min(rows.Count, PageSize)];
        return Page();
    }

    private async Task<List<ChangedRevision>> ReadKeptAsync(DateTime at, string actor, CancellationToken cancellationToken)
    {
        var steps = await undo.FindIncompleteAsync(at, actor, After, PageSize + 1, cancellationToken);
        Kept = steps.ToDictionary(step => step.Change.Revision.ProductId);
        return steps.ConvertAll(step => step.Change);
    }
}
