using System.Text.RegularExpressions;

namespace ProductPlatform.Database.Pictures;

/// <summary>The uploaded pictures that rows use. It keeps the first half of each name, which is a hash. It is thread-safe.</summary>
public sealed partial class PictureSet
{
    private const int KeyDigits = 16;

    private readonly Lock _lock = new();
    private readonly Dictionary<int, ulong[]> _byRow = [];
    private readonly Dictionary<ulong, int> _uses = [];

    internal bool Contains(string name)
    {
        lock (_lock)
            return _uses.ContainsKey(GetKey(name));
    }

    /// <summary>Replaces the pictures of a row by those whose addresses are in some texts.</summary>
    internal void Replace(int row, params IEnumerable<string?> texts)
    {
        ulong[] keys = [.. texts.SelectMany(text => Name.Matches(text ?? "")).Select(match => GetKey(match.Value))];
        lock (_lock)
        {
            _byRow.Remove(row, out var earlier);
            foreach (var key in earlier ?? [])
            {
                if (--_uses[key] == 0)
                    _uses.Remove(key);
            }

            foreach (var key in keys)
                _uses[key] = _uses.GetValueOrDefault(key) + 1;
            if (keys.Length > 0)
                _byRow[row] = keys;
        }
    }

    private static ulong GetKey(string name) =>
        ulong.Parse(name.AsSpan(0, KeyDigits), NumberStyles.HexNumber, CultureInfo.InvariantCulture);

    [GeneratedRegex("(?<=/pictures/)[0-9a-f]{32}", RegexOptions.None, 5000)]
    private static partial Regex Name { get; }
}
