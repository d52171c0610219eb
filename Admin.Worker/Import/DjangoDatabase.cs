using System.Data.Common;
using System.Runtime.CompilerServices;
using Admin.Data.Import;
using Dapper;
using Npgsql;

namespace Admin.Worker.Import;

/// <summary>Reads the database of the Django service. All SQL works on both MySQL and PostgreSQL.</summary>
internal sealed class DjangoDatabase(DbConnection connection)
{
    private const int PageSize = 500;

    /// <summary>Maps Django's models to the permission groups of this platform.</summary>
    private static readonly Dictionary<string, string> Models = new()
    {
        ["products.product"] = "products",
        ["products.user"] = "users",
        ["auth.user"] = "users",
        ["auth.group"] = "groups",
    };

    internal IAsyncEnumerable<ProductRow[]> ReadProductsAsync(CancellationToken cancellationToken) =>
        ReadPagesAsync<ProductRow>("id, title, image, likes", "products_product", cancellationToken);

    /// <summary>
    /// Reads the users who like products. Returns null if the table doesn't exist. In early versions of the Django service it has only the
    /// column id.
    /// </summary>
    internal async Task<IAsyncEnumerable<UserRow[]>?> ReadUsersAsync(CancellationToken cancellationToken)
    {
        var schema = connection is NpgsqlConnection ? "current_schema()" : "DATABASE()";
        var columns = await QueryAsync<string>(
            $"SELECT column_name FROM information_schema.columns WHERE table_schema = {schema} AND table_name = 'products_user'",
            cancellationToken
        );
        return columns.Count == 0
            ? null
            : ReadPagesAsync<UserRow>(string.Join(", ", columns.Intersect(["id", "name", "email"])), "products_user", cancellationToken);
    }

    internal async Task<List<DjangoGroup>> ReadGroupsAsync(CancellationToken cancellationToken)
    {
        var permissions = await ReadPermissionsAsync("auth_group_permissions", "group_id", cancellationToken);
        var groups = await QueryAsync<(int Id, string Name)>("SELECT id, name FROM auth_group ORDER BY id", cancellationToken);
        return [.. groups.Select(group => new DjangoGroup(group.Name, [.. permissions[group.Id].Distinct()]))];
    }

    /// <param name="keepIds">Whether to keep the IDs because likes refer to these accounts.</param>
    internal async IAsyncEnumerable<DjangoAccount> ReadAccountsAsync(
        bool keepIds,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var permissions = await ReadPermissionsAsync("auth_user_user_permissions", "user_id", cancellationToken);
        var groups = (
            await QueryAsync<(int User, string Group)>(
                "SELECT m.user_id, g.name FROM auth_user_groups m JOIN auth_group g ON g.id = m.group_id",
                cancellationToken
            )
        ).ToLookup(member => member.User, member => member.Group);
        const string columns =
            "id, username AS UserName, first_name AS FirstName, last_name AS LastName, email, password, is_staff AS IsStaff, "
            + "is_superuser AS IsSuperuser, is_active AS IsActive, date_joined AS JoinedAt, last_login AS LastSignIn";
        await foreach (var page in ReadPagesAsync<AccountRow>(columns, "auth_user", cancellationToken))
        {
            foreach (var account in page)
                yield return account.ToAccount(keepIds, [.. groups[account.Id]], [.. permissions[account.Id].Distinct()]);
        }
    }

    private async Task<ILookup<int, string>> ReadPermissionsAsync(string table, string owner, CancellationToken cancellationToken)
    {
        // A code is, for example, change_product.
        var rows = await QueryAsync<(int Owner, string App, string Model, string Code)>(
            $"""
            SELECT given.{owner}, type.app_label, type.model, permission.codename
            FROM {table} given
            JOIN auth_permission permission ON permission.id = given.permission_id
            JOIN django_content_type type ON type.id = permission.content_type_id
            """,
            cancellationToken
        );
        return rows.Where(row => Models.ContainsKey($"{row.App}.{row.Model}"))
            .ToLookup(row => row.Owner, row => $"{Models[$"{row.App}.{row.Model}"]}.{row.Code.Split('_')[0]}");
    }

    private async Task<List<T>> QueryAsync<T>(string sql, CancellationToken cancellationToken, int? after = null) =>
        (await connection.QueryAsync<T>(new CommandDefinition(sql, new { after }, cancellationToken: cancellationToken))).AsList();

    private async IAsyncEnumerable<T[]> ReadPagesAsync<T>(
        string columns,
        string table,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
        where T : IRow
    {
        var after = 0;
        var sql = $"SELECT {columns} FROM {table} WHERE id > @after ORDER BY id LIMIT {PageSize}";
        while (await QueryAsync<T>(sql, cancellationToken, after) is [.., var last] page)
        {
            yield return [.. page];
            after = last.Id;
        }
    }
}
