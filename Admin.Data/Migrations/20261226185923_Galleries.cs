using System;
using Microsoft.EntityFrameworkCore.Metadata;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace Admin.Data.Migrations
{
    /// <inheritdoc />
    public partial class Galleries : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<string>(
                name: "contact_link",
                table: "product_history",
                type: "text",
                nullable: true)
                .Annotation("MySql:CharSet", "utf8mb4");

            migrationBuilder.AddColumn<int>(
                name: "featured",
                table: "product_history",
                type: "int",
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "gallery",
                table: "product_history",
                type: "text",
                nullable: true)
                .Annotation("MySql:CharSet", "utf8mb4");

            migrationBuilder.AddColumn<bool>(
                name: "had_display",
                table: "product_history",
                type: "tinyint(1)",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<bool>(
                name: "sold_out",
                table: "product_history",
                type: "tinyint(1)",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<string>(
                name: "contact_link",
                table: "product",
                type: "text",
                nullable: true)
                .Annotation("MySql:CharSet", "utf8mb4");

            migrationBuilder.AddColumn<int>(
                name: "featured",
                table: "product",
                type: "int",
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "gallery",
                table: "product",
                type: "text",
                nullable: true)
                .Annotation("MySql:CharSet", "utf8mb4");

            migrationBuilder.AddColumn<bool>(
                name: "had_display",
                table: "product",
                type: "tinyint(1)",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<bool>(
                name: "sold_out",
                table: "product",
                type: "tinyint(1)",
                nullable: false,
                defaultValue: false);

            migrationBuilder.CreateTable(
                name: "gallery_pictures",
                columns: table => new
                {
                    picture_name = table.Column<string>(type: "varchar(32)", maxLength: 32, nullable: false)
                        .Annotation("MySql:CharSet", "utf8mb4"),
                    product_id = table.Column<int>(type: "int", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_gallery_pictures", x => new { x.picture_name, x.product_id });
                })
                .Annotation("MySql:CharSet", "utf8mb4");

            migrationBuilder.CreateTable(
                name: "picture_copies",
                columns: table => new
                {
                    id = table.Column<long>(type: "bigint", nullable: false)
                        .Annotation("MySql:ValueGenerationStrategy", MySqlValueGenerationStrategy.IdentityColumn),
                    product_id = table.Column<int>(type: "int", nullable: false),
                    address = table.Column<string>(type: "varchar(200)", maxLength: 200, nullable: false)
                        .Annotation("MySql:CharSet", "utf8mb4"),
                    actor = table.Column<string>(type: "varchar(150)", maxLength: 150, nullable: false)
                        .Annotation("MySql:CharSet", "utf8mb4"),
                    created_at = table.Column<DateTime>(type: "datetime(6)", nullable: false),
                    due_at = table.Column<DateTime>(type: "datetime(6)", nullable: false),
                    attempts = table.Column<int>(type: "int", nullable: false),
                    finished_at = table.Column<DateTime>(type: "datetime(6)", nullable: true),
                    failure = table.Column<string>(type: "varchar(40)", maxLength: 40, nullable: true)
                        .Annotation("MySql:CharSet", "utf8mb4")
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_picture_copies", x => x.id);
                })
                .Annotation("MySql:CharSet", "utf8mb4");

            migrationBuilder.CreateIndex(
                name: "ix_product_featured",
                table: "product",
                column: "featured");

            migrationBuilder.CreateIndex(
                name: "ix_picture_copies_due",
                table: "picture_copies",
                columns: new[] { "finished_at", "due_at" });

            migrationBuilder.CreateIndex(
                name: "ix_picture_copies_product_id",
                table: "picture_copies",
                column: "product_id");
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropTable(
                name: "gallery_pictures");

            migrationBuilder.DropTable(
                name: "picture_copies");

            migrationBuilder.DropIndex(
                name: "ix_product_featured",
                table: "product");

            migrationBuilder.DropColumn(
                name: "contact_link",
                table: "product_history");

            migrationBuilder.DropColumn(
                name: "featured",
                table: "product_history");

            migrationBuilder.DropColumn(
                name: "gallery",
                table: "product_history");

            migrationBuilder.DropColumn(
                name: "had_display",
                table: "product_history");

            migrationBuilder.DropColumn(
                name: "sold_out",
                table: "product_history");

            migrationBuilder.DropColumn(
                name: "contact_link",
                table: "product");

            migrationBuilder.DropColumn(
                name: "featured",
                table: "product");

            migrationBuilder.DropColumn(
                name: "gallery",
                table: "product");

            migrationBuilder.DropColumn(
                name: "had_display",
                table: "product");

            migrationBuilder.DropColumn(
                name: "sold_out",
                table: "product");
        }
    }
}
