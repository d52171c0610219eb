using System.Security.Cryptography.X509Certificates;
using Admin.Data;
using Admin.Data.Auth;
using Admin.Data.Users;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.Fixtures.Processes;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.Fixtures.Hosts;

/// <summary>Leases an Admin.Api with a real database, and creates users who can sign in.</summary>
public sealed class DashboardFixture : IAsyncLifetime
{
    /// <summary>Almost disables the limit of failed sign-ins, because all tests have the same address.</summary>
    private static readonly (string Key, string Value) ManyFailures = ("SignIn:FailuresPerAddress", "100000");

    private static readonly Pool<PooledApp<AdminApp>> Apps = AppPool.Create(Scenario.OpenAdmin, (database, broker) =>
        Task.FromResult(StartApp(database, broker))
    );

    private static int _numbers;

    private PooledApp<AdminApp>? _lease;

    /// <summary>The connection string of the database.</summary>
    public string Database { get; private set; } = "";

    /// <summary>The URI of the broker.</summary>
    public string Broker { get; private set; } = "";

    public AdminApp App { get; private set; } = null!;

    public async Task InitializeAsync()
    {
        _lease = await Apps.LeaseAsync();
        await UseAsync(_lease.App, _lease.Database, _lease.Broker);
    }

    /// <summary>Starts an Admin.Api that no other test gets, for tests that stop it or its servers, or change its keys.</summary>
    internal async Task StartAsync(ServerPair servers) =>
        await StartAsync(await Scenario.CreateAdminDatabaseAsync(servers), await servers.CreateVirtualHostAsync());

    internal Task StartAsync(string database, string broker) => UseAsync(StartApp(database, broker), database, broker);

    /// <summary>Starts another Admin.Api with the same database. The caller disposes it.</summary>
    public AdminApp Start(params (string Key, string Value)[] settings) => AdminApp.Start(Database, Broker, [ManyFailures, .. settings]);

    /// <summary>Starts another Admin.Api with HTTPS.</summary>
    public AdminApp StartWith(X509Certificate2 certificate) => AdminApp.Start(Database, Broker, certificate, ManyFailures);

    /// <summary>Starts another Admin.Api in its own process, for variables that apply to a whole process. The caller disposes it.</summary>
    internal async Task<ServiceProcess> StartProcessAsync(params (string Name, string? Value)[] variables)
    {
        var environment = variables.ToDictionary();
        environment["ASPNETCORE_ENVIRONMENT"] = "Development";
        environment["ConnectionStrings__admindb"] = Database;
        environment["ConnectionStrings__messaging"] = Broker;
        var process = new ServiceProcess("Admin.Api", environment);
        await process.WaitUntilAliveAsync();
        return process;
    }

    /// <summary>Creates an API token and returns its key.</summary>
    internal Task<string> AddTokenAsync(User owner, string scope) =>
        QueryAsync(async db =>
        {
            var (_, key) = new ApiTokens(db, TimeProvider.System).Add(NewName("token"), [scope], owner.Id, expiresAt: null);
            await db.SaveChangesAsync();
            return key;
        });

    public static string NewName(string prefix = "person") =>
        string.Create(System.Globalization.CultureInfo.InvariantCulture, $"{prefix}{Interlocked.Increment(ref _numbers)}");

    /// <summary>Adds an active user with a password and the given permissions.</summary>
    public async Task<User> AddUserAsync(Action<User>? change = null, params string[] permissions)
    {
        var name = NewName();
        var user = new User
        {
            Name = name,
            UserName = name,
            Email = $"{name}@example.org",
            IsStaff = true,
        };
        foreach (var permission in permissions)
            user.Permissions.Add(new UserGrant { Permission = permission });
        change?.Invoke(user);
        user.PasswordHash ??= TestPassword.Hash;
        await WithAsync(async services =>
        {
            var result = await services.GetRequiredService<UserManager<User>>().CreateAsync(user);
            Assert.True(result.Succeeded, string.Join(' ', result.Errors.Select(error => error.Description)));
        });
        return user;
    }

    /// <summary>Creates a visitor who is signed in as a new user with the given permissions.</summary>
    public async Task<Visitor> VisitAsync(params string[] permissions) => await VisitAsync(await AddUserAsync(null, permissions));

    public async Task<Visitor> VisitAsSuperuserAsync() => await VisitAsync(await AddUserAsync(user => user.IsSuperuser = true));

    public async Task<Visitor> VisitAsync(User user)
    {
        var visitor = App.NewVisitor(user);
        Assert.Equal("/admin", await visitor.SignInAsync(user.UserName!, TestPassword.Text));
        return visitor;
    }

    public Visitor NewVisitor() => App.NewVisitor();

    public async Task WithAsync(Func<IServiceProvider, Task> use)
    {
        await using var scope = App.Services.CreateAsyncScope();
        await use(scope.ServiceProvider);
    }

    public async Task<T> QueryAsync<T>(Func<AdminDbContext, Task<T>> query)
    {
        await using var scope = App.Services.CreateAsyncScope();
        var db = scope.ServiceProvider.GetRequiredService<AdminDbContext>();
        // Tests add and remove many more rows with one statement than the product does.
        db.Database.SetCommandTimeout(TimeSpan.FromMinutes(10));
        return await query(db);
    }

    public Task<User> ReadAsync(int id) =>
        QueryAsync(db =>
            db.Users.AsNoTracking().Include(user => user.Permissions).Include(user => user.Groups).SingleAsync(user => user.Id == id)
        );

    public async Task DisposeAsync()
    {
        if (_lease is not null)
            Apps.Return(_lease);
        else if (App is not null)
            await App.DisposeAsync();
    }

    private static AdminApp StartApp(string database, string broker) =>
        AdminApp.Start(database, broker, ManyFailures, ("RateLimits:SignInsPerMinute", "0"), ("Api:AnonymousWrites", "false"));

    private async Task UseAsync(AdminApp app, string database, string broker)
    {
        App = app;
        Database = database;
        Broker = broker;
        // Keep a superuser when tests demote others.
        await AddUserAsync(user => user.IsSuperuser = true);
    }
}
