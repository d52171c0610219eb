using System;
using Microsoft.EntityFrameworkCore.Metadata;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace Admin.Data.Migrations
{
    /// <summary>Adds private notes and deals, and takes the existing deals from the history. Each statement can be repeated.</summary>
    public partial class PrivateValues : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<decimal>(
                name: "deal_price",
                table: "product_history",
                type: "decimal(15,4)",
                precision: 15,
                scale: 4,
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "reserved_at",
                table: "product_history",
                type: "datetime(6)",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "sold_at",
                table: "product_history",
                type: "datetime(6)",
                nullable: true);

            migrationBuilder.AddColumn<decimal>(
                name: "deal_price",
                table: "product",
                type: "decimal(15,4)",
                precision: 15,
                scale: 4,
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "reserved_at",
                table: "product",
                type: "datetime(6)",
                nullable: true);

            migrationBuilder.AddColumn<DateTime>(
                name: "sold_at",
                table: "product",
                type: "datetime(6)",
                nullable: true);

            migrationBuilder.CreateTable(
                name: "private_entries",
                columns: table => new
                {
                    id = table.Column<long>(type: "bigint", nullable: false)
                        .Annotation("MySql:ValueGenerationStrategy", MySqlValueGenerationStrategy.IdentityColumn),
                    product_id = table.Column<int>(type: "int", nullable: false),
                    note = table.Column<string>(type: "varchar(2000)", maxLength: 2000, nullable: true)
                        .Annotation("MySql:CharSet", "utf8mb4"),
                    availability = table.Column<string>(type: "varchar(20)", maxLength: 20, nullable: false)
                        .Annotation("MySql:CharSet", "utf8mb4"),
                    since = table.Column<DateTime>(type: "datetime(6)", nullable: true),
                    deal_price = table.Column<decimal>(type: "decimal(15,4)", precision: 15, scale: 4, nullable: true),
                    actor = table.Column<string>(type: "varchar(150)", maxLength: 150, nullable: false)
                        .Annotation("MySql:CharSet", "utf8mb4"),
                    changed_at = table.Column<DateTime>(type: "datetime(6)", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_private_entries", x => x.id);
                })
                .Annotation("MySql:CharSet", "utf8mb4");

            migrationBuilder.CreateIndex(
                name: "ix_product_deals",
                table: "product",
                columns: new[] { "sold_out", "reserved", "sold_at" });

            migrationBuilder.CreateIndex(
                name: "ix_private_entries_changed_at",
                table: "private_entries",
                column: "changed_at");

            migrationBuilder.CreateIndex(
                name: "ix_private_entries_product_id",
                table: "private_entries",
                column: "product_id");

            // Consecutive versions with one availability share a deal. Its date is known only if the history has the version before them.
            migrationBuilder.Sql(
                """
                UPDATE product_history AS entry
                JOIN (
                    SELECT id, state, FIRST_VALUE(since) OVER deal AS since, FIRST_VALUE(price) OVER deal AS price
                    FROM (
                        SELECT id, product_id, version, state, price, IF(earlier IS NULL, NULL, changed_at) AS since,
                            SUM(NOT (state <=> earlier)) OVER (PARTITION BY product_id ORDER BY version) AS deal_number
                        FROM (
                            SELECT id, product_id, version, price, changed_at, IF(sold_out, 2, reserved) AS state,
                                LAG(IF(sold_out, 2, reserved)) OVER (PARTITION BY product_id ORDER BY version) AS earlier
                            FROM product_history
                            WHERE product_id IN (SELECT product_id FROM product_history WHERE sold_out OR reserved)
                        ) AS versions
                    ) AS numbered
                    WINDOW deal AS (PARTITION BY product_id, deal_number ORDER BY version)
                ) AS deals ON deals.id = entry.id
                SET entry.reserved_at = IF(deals.state = 1, deals.since, NULL),
                    entry.sold_at = IF(deals.state = 2, deals.since, NULL),
                    entry.deal_price = IF(deals.state = 2, deals.price, NULL)
                WHERE deals.state > 0
                """
            );
            migrationBuilder.Sql(
                """
                UPDATE product
                LEFT JOIN product_history AS entry
                    ON entry.product_id = product.id AND entry.sold_out = product.sold_out
                    AND entry.version = (SELECT MAX(version) FROM product_history WHERE product_id = product.id)
                SET product.reserved_at = entry.reserved_at,
                    product.sold_at = entry.sold_at,
                    product.deal_price = IF(product.sold_out, COALESCE(entry.deal_price, product.price), NULL)
                WHERE product.sold_out OR product.reserved
                """
            );
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropTable(
                name: "private_entries");

            migrationBuilder.DropIndex(
                name: "ix_product_deals",
                table: "product");

            migrationBuilder.DropColumn(
                name: "deal_price",
                table: "product_history");

            migrationBuilder.DropColumn(
                name: "reserved_at",
                table: "product_history");

            migrationBuilder.DropColumn(
                name: "sold_at",
                table: "product_history");

            migrationBuilder.DropColumn(
                name: "deal_price",
                table: "product");

            migrationBuilder.DropColumn(
                name: "reserved_at",
                table: "product");

            migrationBuilder.DropColumn(
                name: "sold_at",
                table: "product");
        }
    }
}
