namespace Admin.Application.SignIn;

public static class SignInExtensions
{
    public static void AddSignInOperations(this IHostApplicationBuilder builder)
    {
        builder.Services.AddScoped<SignInOperations>();
        builder.Services.AddScoped<CredentialOperations>();
        builder.Services.AddScoped<CredentialCheck>();
        builder.Services.AddScoped<SessionStarter>();
        builder.Services.AddActivatedSingleton<SignInMetrics>();

        builder.Services.AddScoped<ProviderOperations>();
        builder.Services.AddScoped<ProviderAccounts>();
        builder.Services.AddScoped<ProviderProfiles>();

        builder.Services.AddScoped<PasswordLinkSender>();
        builder.Services.AddSingleton<PasswordLinkRequests>();
        builder.Services.AddHostedService(services => services.GetRequiredService<PasswordLinkRequests>());
    }
}
