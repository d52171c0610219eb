using Admin.Data.Products;
using ProductPlatform.Catalogue;
using static ProductPlatform.UnitTests.Spreadsheets.Tables;

namespace ProductPlatform.UnitTests.Spreadsheets;

public sealed class AvailabilityImportTests
{
    private static readonly ProductContent Mug = new("Mug", "/1") { Details = new() { Sku = "M" } };

    [Theory]
    [InlineData("Status|Availability", "Available|Reserved|Sold")]
    [InlineData("Status|Verfügbarkeit", "Verfügbar|Reserviert|Verkauft")]
    [InlineData("Estado|Disponibilidad", "Disponible|Reservado|Vendido")]
    [InlineData("Statut|Disponibilité", "Disponible|Réservé|Vendu")]
    public void The_words_of_the_dashboard_set_their_state_whatever_it_was(string headings, string words)
    {
        var states = Enum.GetValues<Availability>();
        var cases = from heading in headings.Split('|') from before in states from wanted in states select (heading, before, wanted);
        foreach (var (heading, before, wanted) in cases)
        {
            var plan = Plan($"SKU|{heading}\nM|{words.Split('|')[(int)wanted]}", new Product { Id = 1, Content = Mug.With(before) });

            var line = Assert.Single(plan.Lines);
            Assert.Equal((Mug.With(wanted), null), (line.After.Content, line.After.IsHidden));
            Assert.Empty(line.Warnings);
        }
    }

    [Theory]
    [InlineData("SKU|Stock\nM|1")]
    [InlineData("SKU|Availability\nM|in stock")]
    public void A_piece_in_stock_stays_reserved(string table) =>
        Assert.True(
            Assert.Single(Plan(table, new Product { Id = 1, Content = Mug.With(Availability.Reserved) }).Products).Content.Display.Reserved
        );
}
