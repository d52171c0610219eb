using Admin.Data.Audit;
using Admin.Data.Auth;
using Admin.Data.Lists;
using Admin.Data.Seeding;
using ProductPlatform.Database.Keys;
using ProductPlatform.ServiceDefaults;

namespace Admin.Data;

/// <summary>Registers users, passwords, sessions and API tokens.</summary>
public static class UsersExtensions
{
    private const string UserNameCharacters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789@.+-_";

    /// <summary>The number of iterations that OWASP recommends for PBKDF2 with SHA-512.</summary>
    private const int HashIterations = 210_000;

    public static void AddUsers(this IHostApplicationBuilder builder)
    {
        var services = builder.Services;
        // Register these before Identity, which then doesn't add its own.
        services.AddScoped<IPasswordValidator<User>, PasswordRules>();
        services.AddScoped<IUserValidator<User>, ChangedNameValidator>();
        services.AddSingleton<IPasswordHasher<User>, DjangoPasswordHasher>();
        services.AddSingleton<PasswordHashing>();
        services.Configure<PasswordHasherOptions>(hashing => hashing.IterationCount = HashIterations);
        services
            .AddIdentityCore<User>(identity => identity.User.AllowedUserNameCharacters = UserNameCharacters)
            .AddErrorDescriber<UserErrors>()
            .AddUserStore<SecondFactorStore>()
            .AddTokenProvider<AuthenticatorTokenProvider<User>>(TokenOptions.DefaultAuthenticatorProvider);
        services.AddScoped<AuditLog>();
        services.AddScoped<DemoData>();
        services.AddScoped<SampleRemoval>();
        services.AddScoped<Accounts>();
        services.AddScoped<PasswordVerifier>();
        services.AddScoped<Sessions>();
        services.AddScoped<SignInFailures>();
        services.AddScoped<SecondFactors>();
        services.AddScoped<PendingSignIns>();
        services.AddScoped<ApiTokens>();
        services.AddScoped<AccountLinks>();
        services.AddScoped<SavedFilters>();
        services.AddMemoryCache();
        builder.AddSettings<SessionLimits>(SessionLimits.SectionName);
        builder.AddSettings<SignInLimits>(SignInLimits.SectionName);
        builder.AddProtectionKeys<AdminDbContext>("ProductPlatform.Admin");
    }
}
