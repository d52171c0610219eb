namespace Admin.Data.Auth;

/// <summary>A recovery code that hasn't been used.</summary>
internal sealed class RecoveryCode
{
    public int UserId { get; init; }

    /// <summary>The SHA-256 hash of the user's ID and the code.</summary>
    public required byte[] Hash { get; init; }
}

/// <summary>An accepted code of an authenticator app. The row prevents a second use until the code has expired.</summary>
internal sealed class UsedCode
{
    public int UserId { get; init; }
    public int Code { get; init; }
    public DateTime ExpiresAt { get; init; }
}

internal sealed class SecondFactorModel
    : IEntityTypeConfiguration<RecoveryCode>,
        IEntityTypeConfiguration<UsedCode>,
        IEntityTypeConfiguration<PendingSignIn>
{
    public void Configure(EntityTypeBuilder<RecoveryCode> code)
    {
        code.ToTable("recovery_codes");
        code.HasKey(c => new { c.UserId, c.Hash });
        code.Property(c => c.Hash).HasColumnType("binary(32)");
        code.HasOne<User>().WithMany().HasForeignKey(c => c.UserId).HasConstraintName("fk_recovery_codes_user");
    }

    public void Configure(EntityTypeBuilder<UsedCode> code)
    {
        code.ToTable("used_codes");
        code.HasKey(c => new { c.UserId, c.Code });
        code.HasOne<User>().WithMany().HasForeignKey(c => c.UserId).HasConstraintName("fk_used_codes_user");
    }

    public void Configure(EntityTypeBuilder<PendingSignIn> signIn)
    {
        signIn.ToTable("pending_sign_ins");
        signIn.HasKey(s => s.Hash);
        signIn.Property(s => s.Hash).HasColumnType("binary(32)");
        signIn.Property(s => s.Stamp).HasMaxLength(64);
        signIn.HasIndex(s => s.ExpiresAt).HasDatabaseName("ix_pending_sign_ins_expires_at");
        signIn.HasOne(s => s.User).WithMany().HasForeignKey(s => s.UserId).HasConstraintName("fk_pending_sign_ins_user");
    }
}
