using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace Admin.Data.Migrations
{
    /// <summary>
    /// Converts the values that releases before 1.4.0 have stored in another form. The model no longer has the table list_columns, but it
    /// stays, because 1.4.0 reads it. Each statement can be repeated.
    /// </summary>
    public partial class OneFormOfStoredValues : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<bool>(
                name: "may_lack_preview",
                table: "pictures",
                type: "tinyint(1)",
                nullable: false,
                defaultValue: false);
            migrationBuilder.Sql("UPDATE pictures SET may_lack_preview = TRUE");

            // deleted=yes took precedence over state. A query that has no room for two more characters stays, and the list refuses it.
            migrationBuilder.Sql(
                """
                UPDATE saved_filters
                SET query = CONCAT('?', SUBSTRING(CONCAT(
                    REGEXP_REPLACE(CONCAT('&', SUBSTRING(query, 2)), '&(state|deleted)=[^&]*', ''), '&state=deleted'), 2))
                WHERE list = 'products' AND query REGEXP '[?&]deleted=yes(&|$)' AND CHAR_LENGTH(query) <= 1498
                """
            );
            migrationBuilder.Sql(
                """
                UPDATE saved_filters
                SET query = CONCAT('?', SUBSTRING(REGEXP_REPLACE(CONCAT('&', SUBSTRING(query, 2)), '&deleted=[^&]*', ''), 2))
                WHERE list = 'products' AND query REGEXP '[?&]deleted=no(&|$)'
                """
            );

            // After a rollback, 1.4.0 would copy a remaining row over a later hash.
            migrationBuilder.Sql(
                """
                UPDATE list_columns AS legacy STRAIGHT_JOIN users ON users.id = legacy.user_id
                SET users.initial_password_hash = legacy.columns
                WHERE legacy.list = 'admin-password'
                """
            );
            migrationBuilder.Sql("DELETE FROM list_columns WHERE list = 'admin-password'");

            // A release before 1.4.0 can have changed the prices after a rollback, without knowing the price before the sale.
            foreach (var table in new[] { "product", "product_history" })
            {
                migrationBuilder.Sql(
                    $"""
                    UPDATE {table} SET price_before_sale = NULL, sale_price = NULL, sale_former_price = NULL
                    WHERE price_before_sale IS NOT NULL AND NOT (sale_price <=> price AND sale_former_price <=> former_price)
                    """
                );
            }
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropColumn(
                name: "may_lack_preview",
                table: "pictures");
        }
    }
}
