using System.Buffers.Binary;
using System.IO.Compression;
using System.Security.Cryptography;
using Admin.Application.Access;
using Admin.Application.Archives;
using Admin.Data.Uploads;
using Admin.Data.Users;
using Microsoft.Extensions.DependencyInjection;

namespace ProductPlatform.Tests.Archives;

/// <summary>Tests which files and which users the import of a shop accepts.</summary>
public sealed class ArchiveFileTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    private const int Piece = 64 * 1024;

    private static readonly string[] Needed = [Permissions.ChangeShop, Permissions.AddProducts, Permissions.ChangeProducts];

    private readonly Actor _owner = new(1, DashboardFixture.NewName(), Address: null, UserRights.From(Needed));

    [Theory]
    [InlineData(
        "shop.json",
        "\"format\":1,\"release\":\"1.5.0\"",
        "\"format\":2,\"release\":\"9.1.0\",\"pages\":7",
        "format 2, from ProductPlatform 9.1.0"
    )]
    [InlineData("shop.json", "\"EUR\"", "\"euro\"", "$.settings.currency")]
    [InlineData(
        "shop.json",
        "\"EUR\"",
        "\"EUR\",\"footerLinks\":[{\"text\":\"a\",\"address\":\"javascript:x\"}]",
        "$.settings.footerLinks"
    )]
    [InlineData("shop.json", "\"Pottery\"", "null", "$.settings.name")]
    [InlineData("shop.json", "\"about\"", "\"../about\"", "$.pages")]
    [InlineData("shop.json", "\"pages\":[", "\"pages\":[null,", "$.pages")]
    [InlineData("shop.json", "\"renamedCategories\":[]}", "", "shop.json in the ZIP is not valid")]
    [InlineData("products.csv", "12.50", "cheap", "Line 2: price: “cheap” is not a price.")]
    [InlineData("products.csv", "price", "attribute:Size:cm", "Line 2: attribute:Size:cm: The name of an attribute")]
    [InlineData("products.csv", "True", "", "Line 2: visible")]
    [InlineData("products.csv", "id,", "number,", "The column “id” is missing.")]
    [InlineData("products.csv", "\n7,", "\n7,Jug,,True,,r1-1\n7,", "Line 3: Each product needs")]
    public async Task An_invalid_value_is_refused_by_name(string file, string old, string text, string error) =>
        await AssertRefusedAsync(Zips.Pack(Zips.CreateSmallShop().Replace(file, old, text)), error);

    [Fact]
    public async Task A_file_that_is_no_whole_download_is_refused()
    {
        var zip = Zips.Pack(Zips.CreateSmallShop(), CompressionLevel.NoCompression);

        await AssertRefusedAsync([], "Choose a ZIP file.");
        await AssertRefusedAsync("id,title"u8.ToArray(), "not a complete ZIP");
        await AssertRefusedAsync(zip[..^30], "not a complete ZIP");
        await AssertRefusedAsync(Zips.Pack(Zips.CreateSmallShop().Skip(1)), "has no file shop.json");

        zip[zip.AsSpan().IndexOf("12.50"u8)] = (byte)'9';
        await AssertRefusedAsync(zip, "products.csv in the ZIP is damaged");
    }

    [Theory]
    [InlineData(1, 1_000, "shop.json in the ZIP is damaged")]
    [InlineData(1, 17_000_000, "shop.json in the ZIP is larger than 16 MB")]
    [InlineData(2, 4_000_000_000, "larger than 4,000 MB")]
    public async Task Unpacked_bytes_are_limited_whatever_the_entries_declare(int entries, uint declared, string error)
    {
        const int LengthOffset = 24;
        var files = Zips.CreateSmallShop().Replace("shop.json", "{\"format\"", new string(' ', 1_000_000) + "{\"format\"");
        var zip = Zips.Pack(files);
        for (int entry = 0, at = 0; entry < entries; entry++)
        {
            at += zip.AsSpan(at).IndexOf("PK\u0001\u0002"u8) + LengthOffset;
            BinaryPrimitives.WriteUInt32LittleEndian(zip.AsSpan(at), declared);
        }

        await AssertRefusedAsync(zip, error);
    }

    [Theory]
    [InlineData(100_001, 1)]
    [InlineData(300, 60_000)]
    public async Task The_list_of_entries_is_limited(int count, int nameLength)
    {
        var files = Enumerable.Range(0, count).Select(number => KeyValuePair.Create($"{number}".PadLeft(nameLength), Array.Empty<byte>()));

        await AssertRefusedAsync(Zips.Pack(files), "more than 100,000 files");
    }

    [Theory]
    [InlineData("shop 2/")]
    [InlineData("shop\\")]
    public async Task A_download_that_was_unpacked_and_packed_again_is_read(string folder)
    {
        var files = Zips.CreateSmallShop("Repacked")
            .SelectMany(file => new Dictionary<string, byte[]>
            {
                [$"__MACOSX/{folder}._{file.Key}"] = [0, 5],
                [folder + file.Key] = file.Value,
            });

        var plan = await PlanAsync(Zips.Pack(files));

        Assert.Equal("Repacked", Assert.Single(plan.NewProducts).Content.Title);
    }

    [Fact]
    public async Task Pieces_can_be_repeated_and_belong_to_their_user_and_their_file()
    {
        var file = RandomNumberGenerator.GetBytes(3 * Piece + 5);
        await dashboard.WithAsync(async services =>
        {
            var uploads = services.GetRequiredService<StoredUploads>();
            var id = (await uploads.BeginAsync(file.Length, new MemoryStream(file[..Piece]), _owner.Name, default))!.Value;
            Assert.Null(await uploads.FindAsync(id, _owner.Name, default));

            Assert.False(await AppendAsync(Piece, file[Piece..], "another user"));
            Assert.False(await AppendAsync(Piece, file, _owner.Name));
            Assert.False(await AppendAsync(Piece + 1, file[(Piece + 1)..], _owner.Name));
            Assert.True(await AppendAsync(Piece, file[Piece..], _owner.Name));
            Assert.True(await AppendAsync(Piece, file[Piece..], _owner.Name));
            Assert.Equal(file, await uploads.FindAsync(id, _owner.Name, default));

            await uploads.BeginAsync(StoredUploads.MaxBytes, new MemoryStream(file[..Piece]), _owner.Name, default);
            Assert.Null(await uploads.FindSizeAsync(id, _owner.Name, default));

            Task<bool> AppendAsync(int start, byte[] piece, string actor) =>
                uploads.AppendAsync(id, start, new MemoryStream(piece), actor, default);
        });
    }

    [Fact]
    public Task A_ZIP_that_is_too_large_is_refused_with_its_first_piece() =>
        dashboard.WithAsync(async services =>
        {
            var uploads = services.GetRequiredService<ArchiveUploads>();
            var refusal = await Assert.ThrowsAsync<ArchiveException>(() =>
                uploads.BeginAsync(_owner, 5_000_000_000, new MemoryStream(new byte[Piece]), default)
            );
            Assert.Equal("The ZIP is larger than 2,000 MB.", refusal.Message);
        });

    [Fact]
    public async Task An_editor_can_neither_download_nor_import()
    {
        string[] permissions = [Permissions.AddProducts, Permissions.ChangeProducts, Permissions.DeleteProducts];
        using var visitor = await dashboard.VisitAsync(permissions);
        var editor = _owner with { Rights = UserRights.From(permissions) };

        Assert.Equal(403, await visitor.StatusAsync(TestShop.Download));
        Assert.Equal(403, await visitor.StatusAsync(TestShop.Import));
        await dashboard.WithAsync(async services =>
        {
            var uploads = services.GetRequiredService<ArchiveUploads>();
            Func<Task>[] calls =
            [
                () => services.GetRequiredService<ArchiveDownloads>().WriteAsync(editor, Stream.Null, default),
                () => uploads.BeginAsync(editor, size: 1, Stream.Null, default),
                () => uploads.AppendAsync(editor, Guid.Empty, start: 0, Stream.Null, default),
                () => uploads.UnpackAsync(editor, Guid.Empty, done: 0, default),
                () => services.GetRequiredService<ArchiveImports>().ImportAsync(editor, Guid.Empty, "", new(true, true), default),
            ];
            foreach (var call in calls)
                await Assert.ThrowsAsync<ForbiddenException>(call);
        });
    }

    private async Task AssertRefusedAsync(byte[] zip, string error) =>
        Assert.Contains(error, (await Assert.ThrowsAsync<ArchiveException>(() => PlanAsync(zip))).Message, StringComparison.Ordinal);

    private async Task<ArchivePlan> PlanAsync(byte[] zip)
    {
        await using var scope = dashboard.App.Services.CreateAsyncScope();
        using var file = new MemoryStream(zip);
        var upload = await scope.ServiceProvider.GetRequiredService<ArchiveUploads>().BeginAsync(_owner, zip.Length, file, default);
        return await scope.ServiceProvider.GetRequiredService<ArchiveImports>().PlanAsync(_owner, upload, default);
    }
}
