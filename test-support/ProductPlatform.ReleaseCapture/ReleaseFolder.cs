using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace ProductPlatform.ReleaseCapture;

/// <summary>What the release has answered after it had applied the messages and the outbox of its backup.</summary>
/// <param name="Answers">The results of <see cref="ShopReader.ReadAsync"/>, by question.</param>
/// <param name="AfterUndo">Null for the releases before 1.5.0.</param>
internal sealed record Expected(string User, string Password, string Token, Dictionary<string, JsonNode> Answers, AfterUndo? AfterUndo);

/// <summary>What the release has answered after it had then undone changes of its backup. Only Undo reads some stored values.</summary>
/// <param name="Changes">The times of these changes, in the order in which they were undone.</param>
internal sealed record AfterUndo(List<DateTime> Changes, Dictionary<string, JsonNode> Answers);

/// <summary>The messages that were in the broker at the time of the backup.</summary>
/// <param name="DeadLetter">A valid event in <c>main.dead</c>.</param>
internal sealed record Messages(List<StoredMessage> Events, StoredMessage DeadLetter);

/// <summary>The folder .data after a first start in each environment.</summary>
internal sealed record DataFolders(DataFolderImage Development, DataFolderImage Production);

/// <summary>A folder of <c>test-support/releases</c>.</summary>
internal sealed record ReleaseFolder(string Path)
{
    public const string ExpectedFile = "expected.json";
    public const string MessagesFile = "messages.json";
    public const string DataFoldersFile = "data-folders.json";

    private static readonly JsonSerializerOptions Format = new(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public string Backup => System.IO.Path.Combine(Path, "backup");

    /// <summary>The file of <b>Download the shop</b>.</summary>
    public string Zip => System.IO.Path.Combine(Path, "shop.zip");

    public T Read<T>(string file) => JsonSerializer.Deserialize<T>(File.ReadAllText(System.IO.Path.Combine(Path, file)), Format)!;

    public void Write<T>(string file, T value) =>
        File.WriteAllText(System.IO.Path.Combine(Path, file), JsonSerializer.Serialize(value, Format) + '\n');
}
