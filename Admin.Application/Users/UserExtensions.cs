namespace Admin.Application.Users;

public static class UserExtensions
{
    public static void AddUserOperations(this IHostApplicationBuilder builder)
    {
        builder.Services.AddScoped<UserOperations>();
        builder.Services.AddScoped<UserAccessOperations>();
        builder.Services.AddScoped<OwnAccountOperations>();
        builder.Services.AddScoped<GroupOperations>();
        builder.Services.AddScoped<TokenOperations>();
        builder.Services.AddScoped<ProviderLogins>();
    }
}
