using ProductPlatform.Database.Searching;
using ProductPlatform.Search;

namespace Admin.Data.Products;

/// <summary>Searches the products that have a private note, by that note and their titles. Only the dashboard may use it.</summary>
public sealed class NotedTitles(CacheSource<AdminDbContext> source) : TitleIndex<AdminDbContext>(source)
{
    protected override IQueryable<TitleRow> After(AdminDbContext db, int id) =>
        from note in db.CurrentNotes()
        join product in db.Products on note.ProductId equals product.Id
        where note.ProductId > id
        orderby note.ProductId
        select new TitleRow(product.Id, product.Title + " " + product.Sku + " " + product.Category + " " + note.Note);

    protected override IQueryable<TitleRow> ChangedSince(AdminDbContext db, DateTime since)
    {
        var notes = db.CurrentNotes();
        return db
            .ProductHistory.Where(entry => entry.ChangedAt >= since && db.PrivateEntries.Any(own => own.ProductId == entry.ProductId))
            .Select(entry => entry.ProductId)
            .Union(db.PrivateEntries.Where(entry => entry.ChangedAt >= since).Select(entry => entry.ProductId))
            .Select(id => new TitleRow(
                id,
                (
                    from note in notes
                    join product in db.Products on note.ProductId equals product.Id
                    where note.ProductId == id
                    select product.Title + " " + product.Sku + " " + product.Category + " " + note.Note
                ).FirstOrDefault()
            ));
    }
}
