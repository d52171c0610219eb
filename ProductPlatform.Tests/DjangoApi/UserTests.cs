using System.Net;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;

namespace ProductPlatform.Tests.DjangoApi;

public sealed class UserTests(AdminApiFixture admin) : IClassFixture<AdminApiFixture>
{
    [Fact]
    public async Task Without_users_the_response_is_404()
    {
        await ClearAsync();
        Assert.Equal(
            Answer.Json(HttpStatusCode.NotFound, """{"error":"No users available"}"""),
            await Answer.GetAsync(admin.Http, "GET", "/api/user")
        );
    }

    [Fact]
    public async Task The_response_contains_only_the_id_of_a_user()
    {
        await ClearAsync();
        var id = Assert.Single(await admin.AddUsersAsync(1));
        Assert.Equal(Answer.Json(HttpStatusCode.OK, $$"""{"id":{{id}}}"""), await Answer.GetAsync(admin.Http, "GET", "/api/user/"));
    }

    [Fact]
    public async Task All_users_are_equally_likely_despite_gaps_between_ids()
    {
        const int Draws = 600;
        await ClearAsync();
        var users = await admin.AddUsersAsync(40);
        var kept = users.Where((_, index) => index is 0 or 1 or 2 or 20 or 39).ToArray();
        await admin.WithDatabaseAsync(db => db.Users.Where(user => !kept.Contains(user.Id)).ExecuteDeleteAsync());

        var counts = kept.ToDictionary(id => id, _ => 0);
        for (var i = 0; i < Draws / 10; i++)
        {
            foreach (var answer in await Task.WhenAll(Enumerable.Range(0, 10).Select(_ => Answer.GetAsync(admin.Http, "GET", "/api/user"))))
                counts[JsonElement.Parse(answer.Body).GetProperty("id").GetInt32()]++;
        }

        // With five users there are four degrees of freedom. An even distribution is below 23.5 in 9,999 of 10,000 runs.
        var chiSquare = counts.Values.Sum(count => Math.Pow(count - (Draws / 5.0), 2) / (Draws / 5.0));
        Assert.True(chiSquare < 23.5, $"{string.Join(", ", counts.Values)}: chi-square {chiSquare:0.0}");
    }

    [Fact]
    public async Task Users_are_found_despite_large_gaps_between_ids()
    {
        await ClearAsync();
        var first = Assert.Single(await admin.AddUsersAsync(1));
        await admin.WithDatabaseAsync(db =>
            db.Database.ExecuteSqlAsync($"INSERT INTO users (id, name, email) VALUES (2147483000, 'far', 'far@example.org')")
        );

        var seen = new HashSet<string>();
        for (var i = 0; i < 60; i++)
            seen.Add((await Answer.GetAsync(admin.Http, "GET", "/api/user")).Body);

        await ClearAsync();
        Assert.Equal([$$"""{"id":{{first}}}""", """{"id":2147483000}"""], seen.Order(StringComparer.Ordinal).OrderBy(body => body.Length));
    }

    [Fact]
    public async Task The_requested_number_of_users_is_returned_despite_gaps()
    {
        await ClearAsync();
        var users = await admin.AddUsersAsync(50);
        var dense = await PickAsync(500);
        await admin.WithDatabaseAsync(db => db.Users.Where(user => user.Id % 3 != 0).ExecuteDeleteAsync());
        var thinned = await PickAsync(500);
        await admin.WithDatabaseAsync(db =>
            db.Database.ExecuteSqlAsync($"INSERT INTO users (id, name, email) VALUES (2147483000, 'far', 'far@example.org')")
        );
        var far = await PickAsync(500);
        await ClearAsync();
        // Reset the IDs of new users.
        await admin.WithDatabaseAsync(db => db.Database.ExecuteSqlAsync($"ALTER TABLE users AUTO_INCREMENT = 1"));

        Assert.Equal((500, 500, 500), (dense.Count, thinned.Count, far.Count));
        Assert.Equal(users.Order(), dense.Distinct().Order());
        var left = users.Where(id => id % 3 == 0).ToList();
        Assert.Equal(left.Order(), thinned.Distinct().Order());
        Assert.Equal([.. left.Order(), 2147483000], far.Distinct().Order());
    }

    private async Task<List<int>> PickAsync(int count) =>
        await admin.WithDatabaseAsync(db => Admin.Data.Users.RandomUsers.PickAsync(db, count, CancellationToken.None));

    private Task<int> ClearAsync() => admin.WithDatabaseAsync(db => db.Users.ExecuteDeleteAsync());
}
