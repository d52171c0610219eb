namespace Admin.Data.Users;

internal sealed class UserModel : IEntityTypeConfiguration<User>
{
    internal const string Memberships = "user_groups";

    public void Configure(EntityTypeBuilder<User> user)
    {
        user.ToTable("users");
        user.Property(u => u.Name).HasMaxLength(User.NameLength);
        user.Property(u => u.Email).HasMaxLength(User.EmailLength).IsRequired();
        user.HasIndex(u => u.Email).IsUnique().HasDatabaseName("ux_users_email");
        user.Property(u => u.UserName).HasColumnName("username").HasMaxLength(User.NameLength);
        user.Property(u => u.NormalizedUserName).HasColumnName("normalized_username").HasMaxLength(User.NameLength);
        user.HasIndex(u => u.NormalizedUserName).IsUnique().HasDatabaseName("ux_users_username");
        user.Property(u => u.PasswordHash).HasMaxLength(256);
        user.Property(u => u.InitialPasswordHash).HasMaxLength(256);
        user.Property(u => u.AuthenticatorKey).HasMaxLength(User.AuthenticatorKeyLength);
        user.Property(u => u.Language).HasMaxLength(16);
        user.Property(u => u.TimeZone).HasMaxLength(64);
        user.Property(u => u.SecurityStamp).HasMaxLength(64);
        user.Property(u => u.ConcurrencyStamp).HasMaxLength(64).IsConcurrencyToken();

        // Rows that other programs insert with only a name and an email address are active users who can't sign in.
        user.Property(u => u.IsStaff).HasDefaultValue(false);
        user.Property(u => u.IsSuperuser).HasDefaultValue(false);
        user.Property(u => u.IsActive).HasDefaultValue(true).HasSentinel(true);
        user.Property(u => u.DateJoined).HasDefaultValueSql("(UTC_TIMESTAMP(6))");
        user.Ignore(u => u.Label);

        // These columns of Identity are not used. SignInFailures implements the lockout.
        user.Ignore(u => u.NormalizedEmail)
            .Ignore(u => u.EmailConfirmed)
            .Ignore(u => u.PhoneNumber)
            .Ignore(u => u.PhoneNumberConfirmed)
            .Ignore(u => u.TwoFactorEnabled)
            .Ignore(u => u.LockoutEnabled)
            .Ignore(u => u.LockoutEnd)
            .Ignore(u => u.AccessFailedCount);

        user.HasMany(u => u.Groups)
            .WithMany(g => g.Users)
            .UsingEntity(
                Memberships,
                right => right.HasOne(typeof(Group)).WithMany().HasForeignKey("group_id").HasConstraintName("fk_user_groups_group"),
                left => left.HasOne(typeof(User)).WithMany().HasForeignKey("user_id").HasConstraintName("fk_user_groups_user"),
                join => join.HasKey("user_id", "group_id")
            );
        user.HasMany(u => u.Permissions).WithOne().HasForeignKey(p => p.UserId).HasConstraintName("fk_user_permissions_user");
    }
}
