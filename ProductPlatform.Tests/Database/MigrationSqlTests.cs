using System.Security.Cryptography;
using System.Text;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Database;

/// <summary>Old migrations have no models in their designer files, because these slow down the build. Their SQL must not depend on that.</summary>
public sealed class MigrationSqlTests
{
    /// <summary>Creating a script opens no connection.</summary>
    private const string NoDatabase = "Server=127.0.0.1;Port=9;Database=unused";

    [Theory]
    [InlineData("Admin", "PriceBeforeSale", "7032cb67749d603a", "d9460ebed1a7c590")]
    [InlineData("Main", "StuckMessages", "3d6e6ed5006bd4e2", "693f9861c72bd619")]
    public void Migrations_without_a_model_keep_their_SQL(string service, string firstWithModel, string up, string down)
    {
        using DbContext db = service == "Admin" ? Scenario.OpenAdmin(NoDatabase) : Scenario.OpenMain(NoDatabase);
        var migrator = db.GetService<IMigrator>();
        var assembly = db.GetService<IMigrationsAssembly>();

        Assert.Equal(up, Hash(migrator.GenerateScript(Migration.InitialDatabase, firstWithModel)));
        Assert.Equal(down, Hash(migrator.GenerateScript(firstWithModel, Migration.InitialDatabase)));
        // 'dotnet ef migrations remove' restores the snapshot from the model of the migration before.
        Assert.All(assembly.Migrations.Values.SkipWhile(type => type.Name != firstWithModel), type =>
            Assert.NotEmpty(assembly.CreateMigration(type, db.Database.ProviderName!).TargetModel.GetEntityTypes())
        );
    }

    private static string Hash(string script)
    {
        var portable = script.ReplaceLineEndings("\n").Replace($"'{ProductInfo.GetVersion()}'", "''", StringComparison.Ordinal);
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(portable)))[..16];
    }
}
