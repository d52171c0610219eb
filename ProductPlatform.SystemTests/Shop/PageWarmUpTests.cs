using Main.Api.Catalogue.Memory;
using Main.Api.Storefront;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Hosting.Internal;
using Microsoft.Extensions.Options;
using ProductPlatform.Database.Changes;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Shop;

public sealed class PageWarmUpTests(MainApiFixture main) : IClassFixture<MainApiFixture>
{
    private const int Views = 3;
    private const int Changes = 5;

    [Fact]
    public async Task The_repeated_views_wait_until_the_products_stop_changing()
    {
        await main.AddProductAsync("Teapot");
        await using var app = main.Start(main.Admin);
        await using var db = Scenario.OpenMain(main.Database);
        List<int> pagesAtChanges = [];
        var time = new Pauses(async () =>
        {
            if (pagesAtChanges.Count == Changes)
                return;

            pagesAtChanges.Add(app.Pages.Count);
            await db.CountChangeAsync(CancellationToken.None);
        });
        using var warmUp = ActivatorUtilities.CreateInstance<PageWarmUp>(
            app.Services,
            Options.Create(new CatalogueOptions { WarmUpViews = Views, WarmUpLimit = Timeout.InfiniteTimeSpan }),
            new HostingEnvironment { EnvironmentName = Environments.Production },
            time
        );

        await warmUp.StartAsync(CancellationToken.None);
        await warmUp.ExecuteTask!.WaitAsync(TimeSpan.FromMinutes(3));

        var firstPages = Assert.Single(pagesAtChanges.Distinct());
        Assert.Equal(firstPages + 2 * Views, app.Pages.Count);
    }

    /// <summary>Ends each delay as soon as an action has run.</summary>
    private sealed class Pauses(Func<Task> meanwhile) : TimeProvider
    {
        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            base.CreateTimer(_ => _ = meanwhile().ContinueWith(_ => callback(state), TaskScheduler.Default), null, TimeSpan.Zero, period);
    }
}
