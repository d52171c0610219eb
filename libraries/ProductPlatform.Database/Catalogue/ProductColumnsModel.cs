using Microsoft.EntityFrameworkCore.Metadata.Builders;
using ProductPlatform.Catalogue;

namespace ProductPlatform.Database.Catalogue;

/// <summary>Gives each text and number of <see cref="ProductMembers"/> a column whose type follows from its rule.</summary>
internal static class ProductColumnsModel
{
    /// <summary>A longer text is stored outside the row, whose size is limited.</summary>
    private const int MaxVarcharLength = 255;

    internal static void MapProductColumns(this ModelBuilder model)
    {
        var types = model.Model.GetEntityTypes().Select(entity => entity.ClrType).Where(type => type.IsSubclassOf(typeof(ProductColumns)));
        foreach (var entity in types.ToList().Select(model.Entity))
        {
            // A link has two columns of its own.
            foreach (var member in ProductMembers.Details.Where(member => member != ProductMembers.Link))
                Map(entity, member);
        }
    }

    private static void Map(EntityTypeBuilder entity, DetailMember member)
    {
        switch (member)
        {
            case TextMember { Rule.MaxLength: <= MaxVarcharLength and var length }:
                GetColumn<string?>(entity, member).HasMaxLength(length);
                break;
            case TextMember:
                GetColumn<string?>(entity, member).HasColumnType("text");
                break;
            case NumberMember { Rule: var rule }:
                GetColumn<decimal?>(entity, member).HasPrecision(rule.Digits, rule.Decimals);
                break;
        }
    }

    private static PropertyBuilder<T> GetColumn<T>(EntityTypeBuilder entity, DetailMember member)
    {
        var name = char.ToUpperInvariant(member.Name[0]) + member.Name[1..];
        return entity.Metadata.FindProperty(name) is null ? entity.IndexerProperty<T>(name) : entity.Property<T>(name);
    }
}
