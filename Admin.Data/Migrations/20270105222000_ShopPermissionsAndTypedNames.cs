using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace Admin.Data.Migrations
{
    /// <summary>
    /// Gives administrators the permissions that changing roles has included, and removes the typed names of refused sign-ins that belong
    /// to no account, because they can be passwords.
    /// </summary>
    public partial class ShopPermissionsAndTypedNames : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.Sql(
                """
                INSERT IGNORE INTO group_permissions (group_id, permission)
                SELECT roles.group_id, added.permission
                FROM group_permissions AS roles
                JOIN `groups` AS holder ON holder.id = roles.group_id
                LEFT JOIN group_permissions AS accounts ON accounts.group_id = roles.group_id AND accounts.permission = 'users.change'
                JOIN (SELECT 'shop.change' AS permission UNION ALL SELECT 'webhooks.change') AS added
                WHERE roles.permission = 'groups.change' AND (accounts.group_id IS NOT NULL OR holder.name = 'Administrator')
                """
            );
            migrationBuilder.Sql(
                """
                INSERT IGNORE INTO user_permissions (user_id, permission)
                SELECT roles.user_id, added.permission
                FROM user_permissions AS roles
                JOIN user_permissions AS accounts ON accounts.user_id = roles.user_id AND accounts.permission = 'users.change'
                JOIN (SELECT 'shop.change' AS permission UNION ALL SELECT 'webhooks.change') AS added
                WHERE roles.permission = 'groups.change'
                """
            );
            migrationBuilder.Sql(
                """
                UPDATE audit_log
                SET actor = 'unknown user', subject = 'unknown user', coded_subject = NULL
                WHERE kind = 'SignInRefused' AND (
                    details LIKE '%no such account'
                    OR (
                        details = 'too many failures'
                        AND NOT EXISTS (SELECT 1 FROM users WHERE normalized_username = audit_log.actor)
                        AND NOT EXISTS (SELECT 1 FROM users WHERE email = audit_log.actor)
                    )
                )
                """
            );
            migrationBuilder.Sql(
                """
                DELETE FROM sign_in_failures
                WHERE NOT EXISTS (SELECT 1 FROM users WHERE normalized_username = sign_in_failures.account)
                AND NOT EXISTS (SELECT 1 FROM users WHERE email = sign_in_failures.account)
                """
            );
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
        }
    }
}
