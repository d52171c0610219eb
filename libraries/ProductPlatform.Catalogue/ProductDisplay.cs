using System.Collections;

namespace ProductPlatform.Catalogue;

/// <summary>How the shop presents a product.</summary>
public sealed record ProductDisplay
{
    public static readonly ProductDisplay None = new();

    public Gallery Gallery { get; init; } = Gallery.Empty;

    /// <summary>Whether the product has no link button. It keeps its page and its hearts.</summary>
    public bool SoldOut { get; init; }

    /// <summary>The place at the start of the home page, from 1; null if the product isn't featured. Places can repeat and have gaps.</summary>
    public int? Featured { get; init; }

    /// <summary>Whether a buyer has asked for the product. It keeps its place and its button. <see cref="SoldOut"/> takes precedence.</summary>
    public bool Reserved { get; init; }

    public Availability GetAvailability() =>
        SoldOut ? Availability.SoldOut
        : Reserved ? Availability.Reserved
        : Availability.Available;

    public ProductDisplay With(Availability state) =>
        state == GetAvailability()
            ? this
            : this with
            {
                SoldOut = state == Availability.SoldOut,
                Reserved = state == Availability.Reserved,
            };
}

public enum Availability
{
    Available,
    Reserved,
    SoldOut,
}

/// <summary>The pictures of a product after its first one. Each follows <see cref="ProductMembers.Image"/>. Equal lists are equal objects.</summary>
public sealed class Gallery(IEnumerable<string> pictures) : IReadOnlyList<string>, IEquatable<Gallery>
{
    public const int MaxCount = 7;

    public static readonly Gallery Empty = new([]);

    private readonly string[] _pictures = [.. pictures];

    public int Count => _pictures.Length;

    public string this[int index] => _pictures[index];

    public IEnumerator<string> GetEnumerator() => _pictures.AsEnumerable().GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    public bool Equals(Gallery? other) => other is not null && _pictures.SequenceEqual(other._pictures);

    public override bool Equals(object? obj) => Equals(obj as Gallery);

    public override int GetHashCode() => _pictures.Aggregate(0, HashCode.Combine);

    public override string ToString() => string.Join('\n', _pictures);
}
