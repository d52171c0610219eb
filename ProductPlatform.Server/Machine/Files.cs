using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace ProductPlatform.Server.Machine;

/// <summary>Reads and changes the files and links of an installation. <see cref="AtomicFile"/> replaces a whole file.</summary>
internal static class Files
{
    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
    };

    /// <summary>Returns an empty text if the file doesn't exist.</summary>
    public static string Read(string path) => File.Exists(path) ? File.ReadAllText(path) : "";

    /// <summary>Returns null if the file doesn't exist.</summary>
    public static T? ReadJson<T>(string path)
        where T : class
    {
        try
        {
            return File.Exists(path) ? JsonSerializer.Deserialize<T>(File.ReadAllText(path), Json) : null;
        }
        catch (JsonException exception)
        {
            throw new OperationException($"{path} cannot be read: {exception.Message} Correct or delete the file.", exception);
        }
    }

    public static string ToJson<T>(T value) => JsonSerializer.Serialize(value, Json) + '\n';

    /// <summary>Changes a file of another program in place, which keeps its owner and permissions.</summary>
    public static void Overwrite(string path, string text)
    {
        if (Read(path) == text)
            return;

        // The file isn't emptied first, so it keeps its content on a full disk.
        using var file = File.OpenWrite(path);
        file.Write(Encoding.UTF8.GetBytes(text));
        file.SetLength(file.Position);
        file.Flush(flushToDisk: true);
    }

    /// <summary>Writes a small file that all users can read.</summary>
    public static void WriteDespiteFullDisk(string path, string text)
    {
        try
        {
            AtomicFile.Write(path, text);
        }
        catch (IOException)
        {
            // On a full disk, only the block that the file already has is writable.
            Overwrite(path, text);
        }
    }

    /// <inheritdoc cref="Overwrite"/>
    public static void AppendLine(string path, string line) => Overwrite(path, Lines.Append(Read(path), line));

    public static Task LinkAsync(string path, string target) =>
        Tool.Create("ln", "--symbolic", "--force", "--no-target-directory", target, path).RunAsync(CancellationToken.None);

    public static void Delete(string path)
    {
        if (Directory.Exists(Path.GetDirectoryName(path)))
            File.Delete(path);
    }

    /// <summary>Returns a file of deploy/ that is compiled into this program.</summary>
    public static string ReadResource(string name)
    {
        using var reader = new StreamReader(typeof(Files).Assembly.GetManifestResourceStream(name)!);
        return reader.ReadToEnd();
    }
}
