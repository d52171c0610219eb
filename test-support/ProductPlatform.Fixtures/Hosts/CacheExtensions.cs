using Microsoft.EntityFrameworkCore;

namespace ProductPlatform.Fixtures.Hosts;

public static class CacheExtensions
{
    /// <summary>Changes the version as the backup of another installation does, so that the next request waits for a complete read.</summary>
    public static Task InvalidateCachesAsync(this DbContext db, CancellationToken cancellationToken) =>
        db.Database.ExecuteSqlAsync(
            $"INSERT INTO product_changes (slot, changes) VALUES (0, 1 << 30) ON DUPLICATE KEY UPDATE changes = changes + VALUES(changes)",
            cancellationToken
        );
}
