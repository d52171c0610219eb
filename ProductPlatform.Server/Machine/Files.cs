using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace ProductPlatform.Server.Machine;

/// <summary>Replaces files and links in one step, so that an interruption leaves either the old or the new content.</summary>
internal static class Files
{
    public const UnixFileMode Private = UnixFileMode.UserRead | UnixFileMode.UserWrite;
    public const UnixFileMode Public = Private | UnixFileMode.GroupRead | UnixFileMode.OtherRead;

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

    /// <summary>Writes a file. If it is a link, the link stays.</summary>
    public static void Write(string path, string text, UnixFileMode mode = Public)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        var target = FindTarget(path) ?? path;
        var unfinished = $"{target}.unfinished";
        File.Delete(unfinished);
        try
        {
            var options = new FileStreamOptions
            {
                Mode = FileMode.CreateNew,
                Access = FileAccess.Write,
                UnixCreateMode = mode,
            };
            using (var file = new FileStream(unfinished, options))
            {
                file.Write(Encoding.UTF8.GetBytes(text));
                file.Flush(flushToDisk: true);
            }

            File.Move(unfinished, target, overwrite: true);
        }
        finally
        {
            File.Delete(unfinished);
        }
    }

    /// <summary>Changes a file of another program in place, which keeps its owner and permissions.</summary>
    public static void AppendLine(string path, string line)
    {
        var text = Read(path);
        if (!text.Split('\n').Contains(line))
            File.AppendAllText(path, text is "" or [.., '\n'] ? $"{line}\n" : $"\n{line}\n");
    }

    /// <inheritdoc cref="AppendLine"/>
    public static void RemoveLine(string path, string line)
    {
        var lines = Read(path).Split('\n');
        if (lines.Contains(line))
            File.WriteAllText(path, string.Join('\n', lines.Where(other => other != line)));
    }

    /// <summary>Returns null if the path isn't a link.</summary>
    public static string? FindTarget(string path) =>
        new FileInfo(path) is { LinkTarget: not null } link ? link.ResolveLinkTarget(returnFinalTarget: true)!.FullName : null;

    public static Task LinkAsync(string path, string target) =>
        Tool.RunAsync("ln", ["--symbolic", "--force", "--no-target-directory", target, path], CancellationToken.None);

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
