using Admin.Application.Access;
using Admin.Application.Lists;
using Admin.Application.Pictures;
using Admin.Application.Products;
using Admin.Application.Products.Bulk;
using Admin.Application.Shop;
using Admin.Application.Spreadsheets;
using Admin.Data;
using Admin.Data.Shop;
using Admin.Data.Users;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.Catalogue;

namespace ProductPlatform.Tests.Products;

/// <summary>Calls the operations on products and the shop without a page or a route before them.</summary>
public sealed class OperationTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>, IDisposable
{
    private static readonly ProductContent Lamp = new("Lamp", "/lamp.png") { Details = new() { Price = 31 } };

    private readonly IServiceScope _scope = dashboard.App.Services.CreateScope();

    public void Dispose() => _scope.Dispose();

    [Fact]
    public async Task Each_operation_refuses_an_actor_who_lacks_only_its_permission()
    {
        var editing = new ProductEditing(content => content, IsHidden: true, Condition: null);
        (string Permission, Func<Actor, Task> Call)[] operations =
        [
            (Permissions.AddProducts, actor => Get<ProductOperations>().CreateAsync(actor, Lamp, 0, isHidden: false, default)),
            (Permissions.ChangeProducts, actor => Get<ProductOperations>().UpdateAsync(actor, 1, editing, default)),
            (Permissions.DeleteProducts, actor => Get<ProductOperations>().DeleteAsync(actor, 1, condition: null, default)),
            (Permissions.ChangeProducts, actor => Get<UndoOperations>().UndoAsync(actor, DateTime.UnixEpoch, actor.Name, default)),
            (Permissions.ChangeProducts, actor => Get<BulkOperations>().SetVisibilityAsync(actor, [1], isVisible: false, default)),
            (Permissions.DeleteProducts, actor => Get<BulkOperations>().DeleteAsync(actor, [1], default)),
            (Permissions.AddProducts, actor => Get<BulkOperations>().RestoreAsync(actor, [1], default)),
            (Permissions.ChangeProducts, actor => Get<FeaturedOperations>().TryAddAsync(actor, [1], default)),
            (Permissions.ChangeProducts, actor => Get<FeaturedOperations>().MoveAsync(actor, 1, 0, default)),
            (Permissions.ChangeProducts, actor => Get<FeaturedOperations>().RemoveAsync(actor, 1, default)),
            (Permissions.AddProducts, actor => Get<ImportOperations>().KeepFileAsync(actor, [1], default)),
            (Permissions.ChangeProducts, actor => Get<ImportOperations>().KeepFileAsync(actor, [1], default)),
            (Permissions.AddProducts, actor => Get<ImportOperations>().UpsertAsync(actor, [], default)),
            (Permissions.ChangeProducts, actor => Get<ImportOperations>().PlanAsync(actor, upserts: [], default)),
            (Permissions.AddProducts, actor => Get<ImportOperations>().AddFromPhotosAsync(actor, [Lamp], isHidden: false, default)),
            (Permissions.ChangeShop, actor => Get<CategoryOperations>().ResetOrderAsync(actor, default)),
            (Permissions.ChangeShop, actor => Get<AttributeOperations>().MoveAsync(actor, "Material", 0, default)),
            (Permissions.ChangeShop, actor => Get<AttributeOperations>().SetFilterAsync(actor, "Material", isFilter: true, default)),
            (Permissions.ChangeProducts, actor =>
                Get<AttributeOperations>().RenameAsync(actor, new("Material", null, []), AttributeDirectory.Empty, new(), default)
            ),
            (Permissions.ChangeShop, actor =>
                Get<SettingOperations>().ChangeAsync(actor, _ => Task.FromResult<ShopIdentity?>(null), default)
            ),
            (Permissions.ChangeShop, actor => Get<PageOperations>().EditAsync(actor, id: null, (_, _) => null, default)),
            (Permissions.ChangeShop, actor => Get<PageOperations>().RevertAsync(actor, 1, 1, 2, default)),
            (Permissions.ChangeShop, actor => Get<PageOperations>().RestoreAsync(actor, 1, default)),
            (Permissions.ChangeShop, actor => Get<PageOperations>().MoveAsync(actor, 1, 0, default)),
            (Permissions.DeleteProducts, actor => Get<SampleOperations>().RemoveAsync(actor, default)),
            (Permissions.DeleteUsers, actor => Get<SampleOperations>().RemoveAsync(actor, default)),
        ];

        await Assert.AllAsync(operations, operation =>
        {
            var others = Permissions.All.Select(permission => permission.Name).Where(name => name != operation.Permission);
            return Assert.ThrowsAsync<ForbiddenException>(() => operation.Call(CreateActor([.. others])));
        });
    }

    [Fact]
    public async Task An_actor_without_rights_for_products_can_neither_upload_nor_export()
    {
        var actor = CreateActor(Permissions.ViewUsers);

        await Assert.ThrowsAsync<ForbiddenException>(() => Get<PictureUploads>().SaveAsync(actor, Stream.Null, "lamp.png", default));
        await Assert.ThrowsAsync<ForbiddenException>(() => Get<ExportOperations>().BeginProductsAsync(actor, "csv"));
    }

    [Fact]
    public async Task A_sale_is_rounded_recorded_and_undone_without_a_page()
    {
        var actor = CreateActor(Permissions.AddProducts, Permissions.ChangeProducts);
        var product = await Get<ProductOperations>().CreateAsync(actor, Lamp, initialLikes: 0, isHidden: false, default);
        var sale = new BulkChange { Price = new(-10, IsPercentage: true, new PriceRounding(5)), IsSale = true };
        var seen = SeenPlan.Read(SeenPlan.Write(BulkPlan.Create([new(product.Id, product.Version, Lamp)], sale), sale), sale)!;

        var (saved, _) = await Get<BulkOperations>().ApplyAsync(actor, sale, seen, default);
        await Get<UndoOperations>().UndoAsync(actor, saved.At, actor.Name, default);

        var history = Get<AdminDbContext>().ProductHistory.Where(entry => entry.ProductId == product.Id).OrderBy(entry => entry.Version);
        Assert.Equal(
            [("erp", 31m), ("erp", 30m), ("erp", 31m)],
            (await history.ToListAsync()).Select(entry => (entry.Actor, entry.Price ?? 0))
        );
    }

    [Fact]
    public async Task A_changed_setting_is_saved_with_its_audit_entry_without_a_page()
    {
        await Get<SettingOperations>()
            .ChangeAsync(
                CreateActor(Permissions.ChangeShop),
                shop => Task.FromResult<ShopIdentity?>(shop.Identity with { Tagline = "Teak and brass" }),
                default
            );

        var entry = await Get<AdminDbContext>().AuditLog.SingleAsync(entry => entry.Details.Contains("Teak and brass"));
        Assert.Equal(("erp", "192.0.2.7"), (entry.Actor, entry.Address));
        Assert.Equal("Teak and brass", (await Get<ShopStore>().ReadAsync(default)).Tagline);
    }

    private static Actor CreateActor(params string[] permissions) =>
        new(Id: 0, "erp", "192.0.2.7", new UserRights(IsSuperuser: false, permissions.ToHashSet()));

    private TService Get<TService>()
        where TService : notnull => _scope.ServiceProvider.GetRequiredService<TService>();
}
