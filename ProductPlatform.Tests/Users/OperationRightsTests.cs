using Admin.Application.Access;
using Admin.Application.DeadLetters;
using Admin.Application.SignIn;
using Admin.Application.Users;
using Admin.Application.Webhooks;
using Admin.Application.WeeklyMail;
using Admin.Data.Audit;
using Admin.Data.Users;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace ProductPlatform.Tests.Users;

/// <summary>Calls operations without a page, so that no attribute and no filter of the dashboard helps them.</summary>
public sealed class OperationRightsTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    private const string Dashboard = "https://admin.example";

    private static readonly NewPassword Password = new() { Password = "quite-another-1-word", Again = "quite-another-1-word" };
    private static readonly IdentityProof Proof = new(new SignInClient("127.0.0.1", "", Device: null), "session", Password: null);

    [Fact]
    public async Task An_actor_without_permissions_can_call_no_operation_that_needs_one()
    {
        var actor = await AddActorAsync();
        var id = (await dashboard.AddUserAsync()).Id;
        var role = new GroupDetails(DashboardFixture.NewName("role"), []);
        var letters = new DeadLetterSelection("admin", [], Everything: true, Search: null);
        var webhook = new WebhookSettings("https://receiver.example", [], AcceptsRedirects: false);

        await AssertUserIsProtectedAsync(actor, id);
        await AssertForbiddenAsync<UserOperations>(users => users.AddAsync(actor, CreateDetails(), roleId: null, Password, default));
        await AssertForbiddenAsync<CredentialOperations>(credentials => credentials.ResetSecondFactorAsync(actor, Proof, id, default));
        await AssertForbiddenAsync<GroupOperations>(
            groups => groups.AddAsync(actor, role, default),
            groups => groups.ChangeAsync(actor, 0, _ => role, () => true, default),
            groups => groups.DeleteAsync(actor, 0, default)
        );
        await AssertForbiddenAsync<TokenOperations>(
            tokens => tokens.AddAsync(actor, "Printer", [], days: 30, default),
            tokens => tokens.RevokeAsync(actor, 0, default)
        );
        await AssertForbiddenAsync<WebhookOperations>(
            webhooks => webhooks.AddAsync(actor, webhook, default),
            webhooks => webhooks.DeleteAsync(actor, 0, default),
            webhooks => webhooks.SendProductAsync(actor, 0, default),
            webhooks => webhooks.AllowSendingAsync(actor, default)
        );
        await AssertForbiddenAsync<WeeklyMailOperations>(
            mail => mail.SubscribeAsync(actor, Dashboard, default),
            mail => mail.PreviewAsync(actor, Dashboard, default),
            mail => mail.SendNowAsync(actor, Dashboard, isTest: true, default)
        );
        await AssertForbiddenAsync<DeadLetterOperations>(
            operations => operations.ReplayAsync(actor, letters),
            operations => operations.DiscardAsync(actor, letters, limit: 1)
        );
    }

    [Fact]
    public async Task Nobody_grants_more_than_she_has()
    {
        var actor = await AddActorAsync("users.add", "users.change", "groups.add", "groups.change", "tokens.add");
        var user = await dashboard.AddUserAsync();
        var (emptyRole, strongRole) = (await AddRoleAsync(), await AddRoleAsync("products.delete"));
        var more = new GroupDetails(DashboardFixture.NewName("role"), ["products.delete"]);
        var staff = new AssignedRights(IsActive: true, IsStaff: true, IsSuperuser: false, Groups: [], Permissions: []);

        await AssertForbiddenAsync<UserOperations>(
            users => users.AddAsync(actor, CreateDetails(), strongRole, Password, default),
            users => users.ChangeAsync(actor, user.Id, Assign(staff with { IsSuperuser = true }), default),
            users => users.ChangeAsync(actor, user.Id, Assign(staff with { Groups = [strongRole] }), default),
            users => users.ChangeAsync(actor, user.Id, Assign(staff with { Permissions = ["products.delete"] }), default)
        );
        await AssertForbiddenAsync<GroupOperations>(
            groups => groups.AddAsync(actor, more, default),
            groups => groups.ChangeAsync(actor, emptyRole, _ => more, () => true, default)
        );
        await AssertForbiddenAsync<TokenOperations>(tokens => tokens.AddAsync(actor, "Printer", [Scopes.ReadProducts], days: 30, default));
    }

    [Fact]
    public async Task Nobody_changes_a_user_or_a_role_that_outranks_her()
    {
        var actor = await AddActorAsync("users.change", "users.delete", "groups.change", "groups.delete");
        var user = await dashboard.AddUserAsync(null, "products.delete");
        var role = await AddRoleAsync("products.delete");

        await AssertUserIsProtectedAsync(actor, user.Id);
        await AssertForbiddenAsync<GroupOperations>(
            groups => groups.ChangeAsync(actor, role, stored => new GroupDetails(stored.Name, []), () => true, default),
            groups => groups.DeleteAsync(actor, role, default)
        );
    }

    [Fact]
    public async Task Nobody_deletes_herself_or_gets_a_new_password_without_the_current_one()
    {
        var actor = await AddActorAsync("users.change", "users.delete");

        await AssertForbiddenAsync<UserOperations>(users => users.DeleteAsync(actor, actor.Id, default));
        await AssertForbiddenAsync<UserAccessOperations>(
            access => access.SetPasswordAsync(actor, actor.Id, Password, default),
            access => access.CreateLinkAsync(actor, actor.Id, default)
        );
    }

    [Fact]
    public async Task An_operation_saves_its_change_and_its_audit_entry_without_the_transaction_of_a_form()
    {
        var actor = await AddActorAsync("users.change", "products.delete");
        var user = await dashboard.AddUserAsync();
        var rights = new AssignedRights(IsActive: true, IsStaff: true, IsSuperuser: false, Groups: [], ["products.delete"]);

        await dashboard.WithAsync(services =>
            services.GetRequiredService<UserOperations>().ChangeAsync(actor, user.Id, Assign(rights), default)
        );

        Assert.Equal("products.delete", Assert.Single((await dashboard.ReadAsync(user.Id)).Permissions).Permission);
        var entry = await dashboard.QueryAsync(db => db.AuditLog.SingleAsync(found => found.Actor == actor.Name));
        Assert.Equal((AuditKind.UserChanged, $"user {user.Label}"), (entry.Kind, entry.Subject));
    }

    private static UserDetails CreateDetails()
    {
        var name = DashboardFixture.NewName();
        return new UserDetails(name, name, $"{name}@example.org");
    }

    private static Func<User, UserEdit> Assign(AssignedRights rights) =>
        stored => new UserEdit(new UserDetails(stored.UserName, stored.Name, stored.Email), rights, stored.ConcurrencyStamp);

    private async Task AssertUserIsProtectedAsync(Actor actor, int id)
    {
        await AssertForbiddenAsync<UserOperations>(
            users => users.ChangeAsync(actor, id, _ => null, default),
            users => users.DeleteAsync(actor, id, default)
        );
        await AssertForbiddenAsync<UserAccessOperations>(
            access => access.SetPasswordAsync(actor, id, Password, default),
            access => access.CreateLinkAsync(actor, id, default),
            access => access.SendLinkAsync(actor, id, "key", Dashboard, actor.Name, default),
            access => access.EndSessionsAsync(actor, id, session: null, default),
            access => access.UnlockAsync(actor, id, default),
            access => access.DisconnectAsync(actor, id, "issuer", "subject", "session", default)
        );
    }

    private async Task AssertForbiddenAsync<TOperations>(params Func<TOperations, Task>[] calls)
        where TOperations : notnull
    {
        foreach (var call in calls)
        {
            await dashboard.WithAsync(services =>
                Assert.ThrowsAsync<ForbiddenException>(() => call(services.GetRequiredService<TOperations>()))
            );
        }
    }

    private async Task<Actor> AddActorAsync(params string[] permissions)
    {
        var user = await dashboard.AddUserAsync(null, permissions);
        return new Actor(user.Id, user.Label, Address: null, UserRights.From(permissions));
    }

    private Task<int> AddRoleAsync(params string[] permissions) =>
        dashboard.QueryAsync(async db =>
        {
            var role = new Group { Name = DashboardFixture.NewName("role") };
            foreach (var permission in permissions)
                role.Permissions.Add(new GroupGrant { Permission = permission });
            db.Groups.Add(role);
            await db.SaveChangesAsync();
            return role.Id;
        });
}
