using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace Admin.Data.Migrations
{
    /// <inheritdoc />
    public partial class FormerPriceAndReserved : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<decimal>(
                name: "former_price",
                table: "product_history",
                type: "decimal(15,4)",
                precision: 15,
                scale: 4,
                nullable: true);

            migrationBuilder.AddColumn<bool>(
                name: "reserved",
                table: "product_history",
                type: "tinyint(1)",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<decimal>(
                name: "former_price",
                table: "product",
                type: "decimal(15,4)",
                precision: 15,
                scale: 4,
                nullable: true);

            migrationBuilder.AddColumn<bool>(
                name: "reserved",
                table: "product",
                type: "tinyint(1)",
                nullable: false,
                defaultValue: false);
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropColumn(
                name: "former_price",
                table: "product_history");

            migrationBuilder.DropColumn(
                name: "reserved",
                table: "product_history");

            migrationBuilder.DropColumn(
                name: "former_price",
                table: "product");

            migrationBuilder.DropColumn(
                name: "reserved",
                table: "product");
        }
    }
}
