using CsCheck;
using ProductPlatform.Fixtures.Typing;
using ProductPlatform.Messaging.Publishing;

namespace ProductPlatform.SystemTests.Consistency;

/// <summary>Generates changes whose events arrive, arrive late or never arrive, with rounds in between.</summary>
public sealed class LossSequenceTests : IAsyncLifetime
{
    private LossScenario _loss = null!;

    public async Task InitializeAsync() => _loss = await LossScenario.StartAsync();

    public async Task DisposeAsync() => await _loss.DisposeAsync();

    [Fact]
    public async Task After_each_round_the_shop_shows_what_the_owner_did_and_each_like_counts_once()
    {
        List<Piece> pieces = [];
        for (var count = 0; count < 3; count++)
            pieces.Add(new Piece(await _loss.AddProductAsync("New")));

        List<OutboxMessage> late = [];
        var repaired = 0;
        foreach (var (step, (index, act, fate)) in Gen.Select(Gen.Int[0, 2], Gen.Enum<Act>(), Gen.Enum<Fate>()).Draw(240).Index())
        {
            await ActAsync(pieces[index], act, $"Step {step}");
            var events = await _loss.LoseAsync();
            if (fate == Fate.Arrives)
                await _loss.DeliverAsync(events);
            else if (fate == Fate.Late)
                late.InsertRange(0, events);
            if (step % 8 != 7)
                continue;

            repaired += await _loss.CompareAsync();
            await AssertShownAsync(pieces);
            await _loss.DeliverAsync(late);
            late.Clear();
            await AssertShownAsync(pieces);
        }

        Assert.NotEqual(0, repaired);
        Assert.Equal(0, await _loss.CompareAllAsync());
    }

    [Fact]
    public async Task If_all_events_arrive_nothing_is_repaired()
    {
        var piece = new Piece(await _loss.AddProductAsync("New"));
        foreach (var (step, act) in Gen.Enum<Act>().Draw(80).Index())
        {
            await ActAsync(piece, act, $"Step {step}");
            await _loss.DeliverAsync();
            Assert.Equal((step, 0), (step, await _loss.CompareAsync()));
            await AssertShownAsync([piece]);
        }
    }

    private async Task AssertShownAsync(List<Piece> pieces)
    {
        var existing = pieces.FindAll(piece => !piece.IsDeleted);
        Assert.Equal(existing.Where(piece => !piece.IsHidden).Select(piece => piece.Title), await _loss.ReadShopAsync());
        foreach (var piece in existing)
            Assert.Equal((piece.Title, piece.Fans.Count), (piece.Title, await _loss.CountLikesAsync(piece.Id)));
        Assert.Null(await _loss.ReadProblemAsync());
    }

    private async Task ActAsync(Piece piece, Act act, string title)
    {
        switch (act)
        {
            case Act.Like or Act.LikeAgain:
                if (await _loss.LikeAsync(piece.Id) is { } visitor)
                    piece.Fans.Push(visitor);
                break;
            case Act.Unlike:
                if (piece.Fans.TryPop(out var fan))
                    await _loss.UnlikeAsync(piece.Id, fan);
                break;
            case Act.Edit or Act.Hide or Act.Show when !piece.IsDeleted:
                piece.Title = title;
                piece.IsHidden = act == Act.Edit ? piece.IsHidden : act == Act.Hide;
                await _loss.EditAsync(piece.Id, title, piece.IsHidden);
                break;
            default:
                await (piece.IsDeleted ? _loss.RestoreAsync(piece.Id) : _loss.DeleteAsync(piece.Id));
                piece.IsDeleted = !piece.IsDeleted;
                break;
        }
    }

    private enum Act
    {
        Like,
        LikeAgain,
        Unlike,
        Edit,
        Hide,
        Show,
        DeleteOrRestore,
    }

    private enum Fate
    {
        Arrives,
        Late,
        Lost,
    }

    private sealed record Piece(int Id)
    {
        internal string Title { get; set; } = "New";
        internal bool IsHidden { get; set; }
        internal bool IsDeleted { get; set; }
        internal Stack<Guid> Fans { get; } = [];
    }
}
