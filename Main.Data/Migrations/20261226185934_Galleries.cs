using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace Main.Data.Migrations
{
    /// <inheritdoc />
    public partial class Galleries : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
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
                name: "sold_out",
                table: "product",
                type: "tinyint(1)",
                nullable: false,
                defaultValue: false);

            migrationBuilder.CreateIndex(
                name: "ix_product_featured",
                table: "product",
                columns: new[] { "deleted_at", "featured" });
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropIndex(
                name: "ix_product_featured",
                table: "product");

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
                name: "sold_out",
                table: "product");
        }
    }
}
