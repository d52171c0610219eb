namespace Admin.Data.Auth;

internal sealed class AuthModel
    : IEntityTypeConfiguration<UserSession>,
        IEntityTypeConfiguration<SignInFailure>,
        IEntityTypeConfiguration<ApiToken>,
        IEntityTypeConfiguration<AccountLink>,
        IEntityTypeConfiguration<IdentityUserLogin<int>>
{
    internal const int AddressLength = 45;
    internal const int BrowserLength = 300;

    public void Configure(EntityTypeBuilder<UserSession> session)
    {
        session.ToTable("sessions");
        session.Property(s => s.Id).HasMaxLength(64).UseCollation("ascii_bin").HasCharSet("ascii");
        session.Property(s => s.Stamp).HasMaxLength(64);
        session.Property(s => s.Proof).HasConversion<string>().HasMaxLength(20);
        session.Property(s => s.OfferedKey).HasMaxLength(User.AuthenticatorKeyLength);
        session.Property(s => s.Address).HasMaxLength(AddressLength);
        session.Property(s => s.Browser).HasMaxLength(BrowserLength);
        session.HasIndex(s => s.StartedAt).HasDatabaseName("ix_sessions_started_at");
        session.HasOne<User>().WithMany().HasForeignKey(s => s.UserId).HasConstraintName("fk_sessions_user");
    }

    public void Configure(EntityTypeBuilder<SignInFailure> failure)
    {
        failure.ToTable("sign_in_failures");
        failure.Property(f => f.Account).HasMaxLength(User.NameLength);
        failure.Property(f => f.Address).HasMaxLength(AddressLength);
        failure.HasIndex(f => f.At).HasDatabaseName("ix_sign_in_failures_at");
        failure.HasIndex(f => new { f.Account, f.At }).HasDatabaseName("ix_sign_in_failures_account");
        failure.HasIndex(f => new { f.Address, f.At }).HasDatabaseName("ix_sign_in_failures_address");
    }

    public void Configure(EntityTypeBuilder<AccountLink> link)
    {
        link.ToTable("account_links");
        link.Property(l => l.Hash).HasColumnType("binary(32)");
        link.Property(l => l.AccountHash).HasColumnType("binary(32)");
        link.Property(l => l.Environment).HasMaxLength(100);
        link.Property(l => l.Kind).HasConversion<string>().HasMaxLength(20);
        link.HasIndex(l => l.Hash).IsUnique().HasDatabaseName("ux_account_links_hash");
        link.HasIndex(l => l.ExpiresAt).HasDatabaseName("ix_account_links_expires_at");
        link.HasOne(l => l.User).WithMany().HasForeignKey(l => l.UserId).HasConstraintName("fk_account_links_user");
    }

    /// <summary>The accounts of users at OpenID Connect providers. The provider is its issuer, the key is the subject.</summary>
    public void Configure(EntityTypeBuilder<IdentityUserLogin<int>> login)
    {
        login.ToTable("user_logins");
        login.HasKey(l => new { l.LoginProvider, l.ProviderKey });
        // OpenID Connect Core 1.0, section 2: both are case-sensitive, and a subject has at most 255 ASCII characters.
        login.Property(l => l.LoginProvider).HasColumnName("issuer").HasMaxLength(255).UseCollation("ascii_bin").HasCharSet("ascii");
        login.Property(l => l.ProviderKey).HasColumnName("subject").HasMaxLength(255).UseCollation("ascii_bin").HasCharSet("ascii");
        login.Ignore(l => l.ProviderDisplayName);
        login.HasOne<User>().WithMany().HasForeignKey(l => l.UserId).HasConstraintName("fk_user_logins_user");
    }

    public void Configure(EntityTypeBuilder<ApiToken> token)
    {
        token.ToTable("api_tokens");
        token.Property(t => t.Name).HasMaxLength(ApiToken.NameLength);
        token.Property(t => t.Prefix).HasMaxLength(20);
        token.Property(t => t.Hash).HasColumnType("binary(32)");
        token.Property(t => t.Scopes).HasMaxLength(200);
        token.HasIndex(t => t.Hash).IsUnique().HasDatabaseName("ux_api_tokens_hash");
        token.HasOne(t => t.Owner).WithMany().HasForeignKey(t => t.OwnerId).HasConstraintName("fk_api_tokens_owner");
    }
}
