using System.Collections;
using System.Reflection;

namespace ProductPlatform.ServiceDefaults;

/// <summary>A section of the configuration, and the class to which it is bound.</summary>
public sealed record BoundSection(string Path, Type Options)
{
    private const BindingFlags Keys = BindingFlags.Public | BindingFlags.Instance | BindingFlags.IgnoreCase;

    private IEnumerable<PropertyInfo> Properties =>
        Options.GetProperties(Keys).Where(property => !typeof(Delegate).IsAssignableFrom(property.PropertyType));

    /// <summary>Returns the paths of all keys. A list or a dictionary also has a path that ends with a colon.</summary>
    public IEnumerable<string> ListKeys() => Properties.SelectMany(ListKeys);

    /// <summary>Returns a sentence with the valid keys for each unknown one.</summary>
    internal IEnumerable<string> DescribeUnknownKeys(IConfiguration configuration)
    {
        foreach (var child in configuration.GetSection(Path).GetChildren())
        {
            if (Options.GetProperty(child.Key, Keys) is not { } property)
            {
                yield return $"{child.Path} is ignored: {Path} has {string.Join(", ", Properties.Select(key => key.Name))}.";
            }
            else if (IsSection(property.PropertyType))
            {
                foreach (var line in new BoundSection(child.Path, property.PropertyType).DescribeUnknownKeys(configuration))
                    yield return line;
            }
        }
    }

    /// <summary>Whether the property is a section with its own keys, and not a value such as a string or a list.</summary>
    private static bool IsSection(Type property) =>
        property.IsClass && property.GetConstructor(Type.EmptyTypes) is not null && !IsCollection(property);

    private static bool IsCollection(Type property) => property != typeof(string) && typeof(IEnumerable).IsAssignableFrom(property);

    private IEnumerable<string> ListKeys(PropertyInfo property)
    {
        var key = $"{Path}:{property.Name}";
        if (IsSection(property.PropertyType))
            return new BoundSection(key, property.PropertyType).ListKeys();
        return IsCollection(property.PropertyType) ? [key, $"{key}:"] : [key];
    }
}
