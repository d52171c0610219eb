using ProductPlatform.TestEnvironment;
using AdminProduct = Admin.Data.Products.Product;
using MainProduct = Main.Data.Products.Product;

namespace ProductPlatform.Scenarios.Traffic;

/// <summary>
/// Products that exist in both services before the run. The list is longer than the socket buffers. The clients of <see cref="RequestLoad"/> don't
/// change these products, so only <see cref="ForeignProducer"/> affects them.
/// </summary>
internal static class TestCatalogue
{
    internal const int Size = 6000;
    internal const string Image = "/pictures/mug.svg";
    private const int TextLength = 200;

    internal static async Task AddAsync(Scenario scenario, int first = 1, int count = Size)
    {
        await using (var admin = scenario.OpenAdmin())
        {
            admin.Products.AddRange(
                Enumerable
                    .Range(first, count)
                    .Select(id => new AdminProduct
                    {
                        Id = id,
                        Title = Title(id),
                        Image = Image,
                    })
            );
            await admin.SaveChangesAsync();
        }

        await using var main = scenario.OpenMain();
        main.Products.AddRange(
            Enumerable
                .Range(first, count)
                .Select(id => new MainProduct
                {
                    Id = id,
                    Title = Title(id),
                    Image = Image,
                    Version = 1,
                })
        );
        await main.SaveChangesAsync();
    }

    private static string Title(int id) => $"Product {id} ".PadRight(TextLength, 'x');
}
