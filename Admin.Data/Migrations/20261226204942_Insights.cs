using System;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace Admin.Data.Migrations
{
    /// <inheritdoc />
    public partial class Insights : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<bool>(
                name: "counts_visits",
                table: "shop",
                type: "tinyint(1)",
                nullable: false,
                defaultValue: false);

            migrationBuilder.CreateTable(
                name: "product_visits",
                columns: table => new
                {
                    day = table.Column<DateOnly>(type: "date", nullable: false),
                    product_id = table.Column<int>(type: "int", nullable: false),
                    is_sample = table.Column<bool>(type: "tinyint(1)", nullable: false),
                    views = table.Column<long>(type: "bigint", nullable: false),
                    clicks = table.Column<long>(type: "bigint", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_product_visits", x => new { x.day, x.product_id, x.is_sample });
                })
                .Annotation("MySql:CharSet", "utf8mb4");

            migrationBuilder.CreateTable(
                name: "searches",
                columns: table => new
                {
                    day = table.Column<DateOnly>(type: "date", nullable: false),
                    text_key = table.Column<long>(type: "bigint", nullable: false),
                    found = table.Column<bool>(type: "tinyint(1)", nullable: false),
                    is_sample = table.Column<bool>(type: "tinyint(1)", nullable: false),
                    text = table.Column<string>(type: "varchar(100)", maxLength: 100, nullable: true)
                        .Annotation("MySql:CharSet", "utf8mb4"),
                    searches = table.Column<long>(type: "bigint", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_searches", x => new { x.day, x.text_key, x.found, x.is_sample });
                })
                .Annotation("MySql:CharSet", "utf8mb4");

            migrationBuilder.CreateIndex(
                name: "ix_product_visits_product_id",
                table: "product_visits",
                column: "product_id");

            migrationBuilder.CreateIndex(
                name: "ix_searches_is_sample",
                table: "searches",
                column: "is_sample");
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropTable(
                name: "product_visits");

            migrationBuilder.DropTable(
                name: "searches");

            migrationBuilder.DropColumn(
                name: "counts_visits",
                table: "shop");
        }
    }
}
