namespace Admin.Data.Lists;

internal sealed class ListsModel : IEntityTypeConfiguration<SavedFilter>
{
    private const int KeyLength = 20;

    public void Configure(EntityTypeBuilder<SavedFilter> filter)
    {
        filter.ToTable("saved_filters");
        filter.Property(f => f.List).HasMaxLength(KeyLength);
        filter.Property(f => f.Name).HasMaxLength(SavedFilter.NameLength);
        filter.Property(f => f.Query).HasMaxLength(SavedFilter.QueryLength);
        filter
            .HasIndex(nameof(SavedFilter.UserId), nameof(SavedFilter.List), nameof(SavedFilter.Name))
            .IsUnique()
            .HasDatabaseName("ux_saved_filters_user_list_name");
        filter.HasOne<User>().WithMany().HasForeignKey(f => f.UserId).HasConstraintName("fk_saved_filters_user");
    }
}
