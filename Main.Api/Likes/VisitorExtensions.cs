namespace Main.Api.Likes;

internal static class VisitorExtensions
{
    internal static void AddVisitorLikes(this WebApplicationBuilder builder)
    {
        builder.Services.AddSingleton<NewVisitorLimit>();
        builder.Services.AddScoped<VisitorCookie>();
        builder.Services.AddScoped<Hearts>();
        builder.Services.AddScoped<VisitorLikes>();
    }
}
