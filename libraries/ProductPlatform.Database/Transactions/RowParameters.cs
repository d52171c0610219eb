using Microsoft.EntityFrameworkCore.Metadata;

namespace ProductPlatform.Database.Transactions;

/// <summary>
/// The values of a statement for many rows. Equal values share a parameter, and null needs none, because preparing the parameters takes
/// most of the time.
/// </summary>
internal sealed class RowParameters
{
    /// <summary>With the longest products and events, a statement stays below the 16 MiB that MariaDB accepts by default.</summary>
    internal const int MaxRows = 200;

    private readonly OrderedDictionary<object, string> _placeholders = [];

    internal IEnumerable<object> Values => _placeholders.Keys;

    /// <summary>Returns the value of an entity as the database stores it.</summary>
    internal static object? Read(IProperty column, object entity)
    {
        var value = column.GetGetter().GetClrValue(entity);
        return column.GetTypeMapping().Converter is { } converter ? converter.ConvertToProvider(value) : value;
    }

    /// <summary>Returns the text that stands for the value in the statement.</summary>
    internal string Add(object? value)
    {
        if (value is null)
            return "NULL";

        return _placeholders.TryGetValue(value, out var known) ? known : _placeholders[value] = $"{{{_placeholders.Count}}}";
    }
}
