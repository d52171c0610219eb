using Admin.Data.Shop;
using Admin.Importing.Fields;
using ProductPlatform.Catalogue;

namespace Admin.Application.Shop;

/// <summary>Renames, removes and orders the attributes of the shop, and chooses its filters.</summary>
public sealed class AttributeOperations(AdminDbContext db, ProductBatches batches, ShopStore shop, AuditLog audit)
{
    /// <summary>Returns the attributes in the owner's order.</summary>
    public static List<UsedAttribute> Sort(AttributeDirectory used, ShopIdentity identity) =>
        identity.OrderAttributes(used.Attributes.OrderBy(attribute => attribute.Name.Text, NameOrder.For(identity)), attribute =>
            attribute.Name.Text
        );

    /// <summary>Changes all products with a name or a value, or none if one of them would exceed a limit.</summary>
    /// <param name="used">The attributes of all products. They include the renamed one.</param>
    /// <param name="errors">Gets the reason for a refusal.</param>
    /// <returns>Null if there are errors.</returns>
    public async Task<BatchChange?> RenameAsync(
        Actor actor,
        AttributeRename rename,
        AttributeDirectory used,
        InputErrors errors,
        CancellationToken cancellationToken
    )
    {
        actor.Require(Permissions.ChangeProducts);
        if (!errors.IsEmpty)
            return null;

        var products = await FindProducts(rename, used)
            .Select(product => new
            {
                product.Id,
                product.Title,
                product.AttributesJson,
            })
            .ToListAsync(cancellationToken);
        foreach (var product in products)
        {
            if (AttributeRules.Check(rename.ApplyTo(ProductAttributes.FromStored(product.AttributesJson))) is { } fault)
            {
                errors.Add("to", T("{0}: {1}", product.Title, AttributeField.Describe(fault)));
                return null;
            }
        }

        return await db.InTransactionAsync(SaveAsync, cancellationToken);

        async Task<BatchChange> SaveAsync(CancellationToken token)
        {
            // A name that is in use keeps its own place and setting.
            var swap = rename.NewName is { } to && used.Find(to) is null ? new NameChange(rename.Name, to, IsMerge: false) : null;
            if (swap is not null)
            {
                // The history of the products records the rename, so the setting needs no audit entry.
                var stored = await StoredShop.LockAsync(db, token);
                await SaveSettingsAsync(stored, new AttributeOrder(stored.Identity, used).Rename(swap.From, swap.To), () => { }, token);
            }

            var saved = await batches.ApplyAsync(products.ConvertAll(product => product.Id), Rename, actor.Name, token);
            if (swap is not null)
                await shop.RecordAsync(saved.At, actor.Name, new ShopEffects { Attribute = swap }, token);
            return saved;
        }

        // Another user can have added attributes before the product was locked.
        ProductEdit Rename(ProductEdit product) =>
            rename.ApplyTo(product.Content.Details.Attributes) is var renamed && AttributeRules.Check(renamed) is null
                ? product with
                {
                    Content = ProductMembers.Attributes.Write(product.Content, renamed),
                }
                : product;
    }

    /// <param name="to">The new position, from 0.</param>
    /// <returns>The previous position; -1 if no product has the attribute.</returns>
    public Task<int> MoveAsync(Actor actor, string name, int to, CancellationToken cancellationToken) =>
        ChangeSettingsAsync(
            actor,
            name,
            order => order.Move(name, to),
            (before, after) => ShopAudit.DescribeMove(AuditPhrase.Attribute.With(name), before.IndexOf(name), after.IndexOf(name)),
            cancellationToken
        );

    /// <param name="isFilter">Null for the default.</param>
    /// <returns>The position of the name; -1 if no product has it. Only the first <see cref="AttributeSettings.MaxCount"/> have settings.</returns>
    public Task<int> SetFilterAsync(Actor actor, string name, bool? isFilter, CancellationToken cancellationToken) =>
        ChangeSettingsAsync(
            actor,
            name,
            order => order.SetFilter(name, isFilter),
            (before, _) => ShopAudit.DescribeFilter(name, before.Find(name)!.IsFilter, isFilter),
            cancellationToken
        );

    private IQueryable<Product> FindProducts(AttributeRename rename, AttributeDirectory used) =>
        rename.Value is { } value
            ? db.Products.Matching(AttributeFilter.None.With(rename.Name, value), used)
            : db.Products.WithAttribute(used.Find(rename.Name)!);

    /// <summary>Saves the settings if the place or the filter setting of the name changes, and returns its previous position.</summary>
    private async Task<int> ChangeSettingsAsync(
        Actor actor,
        string name,
        Func<AttributeOrder, List<AttributeSetting>> change,
        Func<AttributeOrder, AttributeOrder, AuditText> describe,
        CancellationToken cancellationToken
    )
    {
        actor.Require(Permissions.ChangeShop);
        var used = await db.Products.ReadAttributesAsync(cancellationToken);
        return used.Find(name) is null ? -1 : await db.InTransactionAsync(SaveAsync, cancellationToken);

        async Task<int> SaveAsync(CancellationToken token)
        {
            var stored = await StoredShop.LockAsync(db, token);
            var before = new AttributeOrder(stored.Identity, used);
            var settings = change(before);
            var after = new AttributeOrder(stored.Identity with { Attributes = settings }, used);
            if (after.IndexOf(name) != before.IndexOf(name) || after.Find(name) != before.Find(name))
                await SaveSettingsAsync(stored, settings, () => audit.AddShopChange(actor, describe(before, after)), token);
            return before.IndexOf(name);
        }
    }

    private async Task SaveSettingsAsync(
        StoredShop locked,
        IReadOnlyList<AttributeSetting> settings,
        Action addAuditEntry,
        CancellationToken cancellationToken
    )
    {
        if (!settings.SequenceEqual(locked.Identity.Attributes))
            await shop.SaveAsync(locked, locked.Identity with { Attributes = settings }, _ => addAuditEntry(), cancellationToken);
    }
}
