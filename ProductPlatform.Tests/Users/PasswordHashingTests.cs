using Admin.Data;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace ProductPlatform.Tests.Users;

public sealed class PasswordHashingTests
{
    /// <summary>The other tests use fewer iterations.</summary>
    [Fact]
    public void New_passwords_have_the_recommended_number_of_iterations()
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.AddUsers();

        using var services = builder.Services.BuildServiceProvider();

        Assert.Equal(210_000, services.GetRequiredService<IOptions<PasswordHasherOptions>>().Value.IterationCount);
    }
}
