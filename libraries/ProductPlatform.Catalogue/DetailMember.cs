using System.Text.Json;

namespace ProductPlatform.Catalogue;

/// <summary>An optional field of a product, which is a member of <c>details</c> in events and exports.</summary>
public abstract class DetailMember(int key, string name, string label)
{
    /// <summary>The field's bit in a <see cref="MemberSet"/>. Both databases store it, so never change or reuse a key.</summary>
    public int Key => key;

    /// <summary>The name in JSON, forms and exports. The database column has it in snake_case.</summary>
    public string Name => name;

    /// <summary>The English label, which the dashboard translates.</summary>
    public string Label => label;

    /// <summary>Returns the value to serialize.</summary>
    public abstract object? Format(ProductContent content);

    /// <summary>Returns the content with the value of <paramref name="json"/>, or null if that is missing or has another type.</summary>
    /// <exception cref="FormatException">The value has the right type and isn't valid. The message continues the member's name.</exception>
    public abstract ProductContent? Parse(JsonElement json, ProductContent content);

    /// <summary>Returns <paramref name="target"/> with the value that this member has in <paramref name="source"/>.</summary>
    public abstract ProductContent Copy(ProductContent source, ProductContent target);
}

/// <summary>An optional field whose value has the type <typeparamref name="T"/>.</summary>
public abstract class DetailMember<T>(int key, string name, string label) : DetailMember(key, name, label)
{
    public abstract T Read(ProductContent content);

    public abstract ProductContent Write(ProductContent content, T value);

    public override object? Format(ProductContent content) => Read(content);

    public sealed override ProductContent Copy(ProductContent source, ProductContent target) => Write(target, Read(source));
}
