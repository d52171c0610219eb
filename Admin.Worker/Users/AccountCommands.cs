using Admin.Data.Users;
using Microsoft.AspNetCore.Identity;
using ProductPlatform.Processes.CommandLine;

namespace Admin.Worker.Users;

/// <summary>
/// The command <c>create-superuser</c> creates an account with all permissions. No such account exists by default. The command
/// <c>change-password</c> sets a new password for an account and ends its sessions.
/// </summary>
internal static class AccountCommands
{
    private static readonly Option<string?> Username = new("--username")
    {
        Description = "The user name. The default is Admin__Username; without it, the command asks for the name.",
    };
    private static readonly Option<string?> Email = new("--email")
    {
        Description = "The email address. The default is Admin__Email; without it, the command asks for the address.",
    };
    private static readonly Option<bool> SettingsOnly = new("--no-input")
    {
        Description =
            "Reads the environment variables Admin__Username, Admin__Email and Admin__Password instead of asking for missing values.",
    };
    private static readonly Argument<string> Account = new("username") { Description = "The user name of the account." };
    private static readonly Option<bool> PasswordFromSettings = new("--no-input")
    {
        Description = "Reads the password from the environment variable Admin__Password instead of asking for it.",
    };

    internal static Command CreateSuperuser() =>
        new Command("create-superuser", "Creates an account with all permissions.")
        {
            Username,
            Email,
            SettingsOnly,
        }.WithAction<AdminWorker>((builder, _) => builder.AddUsers(), CreateSuperuserAsync);

    internal static Command ChangePassword() =>
        new Command("change-password", "Sets a new password for an account.") { Account, PasswordFromSettings }.WithAction<AdminWorker>(
            (builder, _) => builder.AddUsers(),
            ChangePasswordAsync
        );

    private static async Task<int> CreateSuperuserAsync(IServiceProvider services, ParseResult parse, CancellationToken cancellationToken)
    {
        var settings = services.GetRequiredService<IConfiguration>();
        var ask = !parse.GetValue(SettingsOnly);
        var username = parse.GetValue(Username) ?? settings["Admin:Username"] ?? (ask ? Terminal.Ask("Username", "admin") : null);
        var email = parse.GetValue(Email) ?? settings["Admin:Email"] ?? (ask ? Terminal.Ask("Email address") : null);
        var password = settings["Admin:Password"];
        if (string.IsNullOrEmpty(username) || string.IsNullOrEmpty(email) || (string.IsNullOrEmpty(password) && !ask))
        {
            throw new InvalidOperationException(
                "Error: set Admin__Username, Admin__Email and Admin__Password to run the command without input."
            );
        }

        if (!string.IsNullOrEmpty(password))
            return await AddSuperuserAsync(services, username, email, password, checkPassword: true, cancellationToken) ? 0 : 1;

        while (Terminal.AskPassword() is { } chosen)
        {
            if (await AddSuperuserAsync(services, username, email, chosen, checkPassword: true, cancellationToken))
                return 0;
        }

        return 1;
    }

    /// <summary>Creates a superuser and prints errors to standard error.</summary>
    internal static async Task<bool> AddSuperuserAsync(
        IServiceProvider services,
        string username,
        string email,
        string password,
        bool checkPassword,
        CancellationToken cancellationToken
    )
    {
        var accounts = services.GetRequiredService<Accounts>();
        var result = await accounts.ApplyAsync(
            async () =>
            {
                var user = PrepareSuperuser(services, username, email);
                if (!checkPassword)
                    user.PasswordHash = services.GetRequiredService<IPasswordHasher<User>>().HashPassword(user, password);

                return await accounts.CreateAsync(user, checkPassword ? password : null, cancellationToken);
            },
            cancellationToken
        );
        return Report(result, $"Superuser {username} created.");
    }

    /// <summary>Returns a new superuser, and adds the audit entry that is saved with it.</summary>
    internal static User PrepareSuperuser(IServiceProvider services, string username, string email)
    {
        services
            .GetRequiredService<AuditLog>()
            .Add(AuditKind.UserAdded, CommandTrail.Actor, null, AuditText.FromUser(username), AuditPhrase.Superuser);
        return new User
        {
            Name = username,
            UserName = username,
            Email = email,
            IsStaff = true,
            IsSuperuser = true,
            DateJoined = services.GetRequiredService<TimeProvider>().GetUtcNow().UtcDateTime,
        };
    }

    private static async Task<int> ChangePasswordAsync(IServiceProvider services, ParseResult parse, CancellationToken cancellationToken)
    {
        var username = parse.GetRequiredValue(Account);
        var users = services.GetRequiredService<UserManager<User>>();
        if (await users.FindByNameAsync(username) is null)
            throw new InvalidOperationException($"Error: user '{username}' does not exist.");

        var password = parse.GetValue(PasswordFromSettings)
            ? services.GetRequiredService<IConfiguration>()["Admin:Password"]
            : Terminal.AskPassword();
        if (string.IsNullOrEmpty(password))
        {
            throw new InvalidOperationException("Error: the password is missing. Enter one, or set Admin__Password and use --no-input.");
        }

        var accounts = services.GetRequiredService<Accounts>();
        var result = await accounts.ApplyAsync(
            async () =>
            {
                var user = (await users.FindByNameAsync(username))!;
                services
                    .GetRequiredService<AuditLog>()
                    .Add(AuditKind.PasswordChanged, CommandTrail.Actor, null, AuditText.FromUser(username));
                return await accounts.SetPasswordAsync(user, password);
            },
            cancellationToken
        );
        return Report(result, $"Password changed for {username}.") ? 0 : 1;
    }

    internal static bool Report(IdentityResult result, string success)
    {
        if (result.Succeeded)
            Console.WriteLine(success);
        foreach (var error in result.Errors)
            Console.Error.WriteLine($"Error: {error.Description}");
        return result.Succeeded;
    }
}
