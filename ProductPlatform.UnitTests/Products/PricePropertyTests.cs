using Admin.Application.Products.Bulk;
using Admin.Data.Products;
using Admin.Importing.Fields;
using CsCheck;
using ProductPlatform.Catalogue;
using ProductPlatform.Fixtures.Typing;

namespace ProductPlatform.UnitTests.Products;

/// <summary>What an owner expects of her prices, for generated products and actions. No test computes a price.</summary>
public sealed class PricePropertyTests
{
    private static readonly PriceRounding[] Roundings = PriceRounding.List("USD");
    private static readonly BulkChange End = new() { EndsSale = true };

    /// <summary>Few round amounts make equal prices frequent.</summary>
    private static readonly Gen<decimal> Amount = Gen.Select(Gen.Bool, Gen.Int[1, 20_000], (isRound, cents) =>
        isRound ? 20m * (1 + cents % 8) : cents / 100m
    );

    /// <summary>A program can have stored any former price.</summary>
    private static readonly Gen<ProductContent> Products = Gen.Select(Amount, Amount, Gen.Bool, (price, former, hasFormer) =>
        new ProductContent("Clock", "/clock.svg")
        {
            Details = new() { Price = price, FormerPrice = hasFormer ? former : null },
        }
    );

    private static readonly Gen<BulkChange> Sales = Gen.Select(
        Gen.Int[-60, -1],
        Gen.Bool,
        Gen.Int[0, Roundings.Length - 1],
        (by, isPercentage, rounding) => new BulkChange { Price = new(by, isPercentage, Roundings[rounding]), IsSale = true }
    );

    private static readonly Gen<BulkChange> GeneralChanges = Gen.Select(Sales, Gen.Int[-20, 40], Gen.Int[0, 5], (sale, by, chance) =>
        new BulkChange { Price = sale.Price! with { Difference = by }, IncludesReduced = chance > 0 }
    );

    private static readonly Gen<Step> Steps = Gen.Select(Gen.Int[0, 4], Sales, GeneralChanges, Amount, (kind, sale, general, amount) =>
        kind switch
        {
            0 => new Step($"sale {sale.Price}", AsksForSale: true, content => Apply(content, sale)),
            1 => new Step($"change {general.Price}", AsksForSale: false, content => Apply(content, general)),
            2 => new Step("end", AsksForSale: false, content => Apply(content, End)),
            3 => new Step($"price {amount}", AsksForSale: false, content => Type(content, ProductField.Price, amount)),
            _ => new Step($"former price {amount}", AsksForSale: true, content => Type(content, ProductField.FormerPrice, amount)),
        }
    );

    [Fact]
    public void Ending_sales_gives_the_prices_from_before_the_first_one() =>
        Gen.Select(Products, Sales.Array[1, 4])
            .ForAll(sample =>
            {
                var (product, sales) = sample;
                var reduced = sales.Aggregate(product, Apply);

                Assert.Equal(Show(product), Show(reduced == product ? reduced : Apply(reduced, End)));
            });

    [Fact]
    public void After_its_sale_a_product_costs_as_much_as_its_twin_unless_a_preview_has_named_it()
    {
        var compared = 0;
        Gen.Select(Products, Sales, GeneralChanges.Array[1, 3])
            .ForAll(sample =>
            {
                var (twin, sale, changes) = sample;
                var reduced = Apply(twin, sale);
                foreach (var change in changes)
                {
                    if (Plan(reduced, change) is not { LeftOut: [], Refused: [] })
                        return;

                    reduced = Apply(reduced, change);
                    twin = Apply(twin, change);
                }

                // Rounding can use up a small reduction, which leaves no sale to end.
                Assert.Equal(Show(twin), Show(Show(reduced) == Show(twin) ? reduced : Apply(reduced, End)));
                compared++;
            });
        Assert.InRange(compared, 1000, 2000);
    }

    [Fact]
    public void A_struck_price_appears_only_if_she_asks_for_one() =>
        Gen.Select(Products, Steps.Array[8])
            .ForAll(sample =>
            {
                var (product, steps) = sample;
                foreach (var step in steps)
                {
                    var mayBeStruck = step.AsksForSale || Show(product).Struck is not null;
                    product = step.Run(product);
                    Assert.True(mayBeStruck || Show(product).Struck is null, step.Name);
                }
            });

    [Fact]
    public void An_undo_gives_only_prices_that_the_product_has_had_together() =>
        Gen.Select(Products, Steps.Array[5])
            .ForAll(sample =>
            {
                List<ProductContent> past = [sample.Item1];
                foreach (var step in sample.Item2)
                    past.Add(step.Run(past[^1]));

                foreach (var (before, after) in past.Zip(past.Skip(1)))
                {
                    var change = new ChangedRevision(new() { Actor = "ann", Content = after }, new() { Actor = "ann", Content = before });
                    Assert.Contains(
                        UndoStep.ForChanged(change, new Product { Content = past[^1] }, before, isSkuTaken: false).Content,
                        past
                    );
                }
            });

    [Fact]
    public void A_duplicate_is_available_and_not_on_sale()
    {
        var product = new ProductContent("Clock", "/clock.svg").With(new Pricing(100));

        Assert.Equal(product, product.With(new Pricing(100).Reduce(80)).With(Availability.SoldOut).Duplicate());
    }

    private static (decimal? Price, decimal? Struck) Show(ProductContent product) =>
        (product.Details.Price, product.Details.FindStruckPrice());

    private static BulkPlan Plan(ProductContent product, BulkChange change) => BulkPlan.Create([new ProductEdit(1, 1, product)], change);

    private static ProductContent Apply(ProductContent product, BulkChange change) =>
        Plan(product, change).Changes is [var line] ? line.Content : product;

    private static ProductContent Type(ProductContent product, AmountField field, decimal amount)
    {
        var form = new FormTexts();
        form.Fill(product, product);
        form.Typed[field] = PriceText.Format(amount);
        return form.Parse(product, ShopIdentity.Default).Edit.ApplyTo(product);
    }

    private sealed record Step(string Name, bool AsksForSale, Func<ProductContent, ProductContent> Run);
}
