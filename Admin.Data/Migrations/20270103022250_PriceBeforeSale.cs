using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace Admin.Data.Migrations
{
    /// <inheritdoc />
    public partial class PriceBeforeSale : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<decimal>(
                name: "price_before_sale",
                table: "product_history",
                type: "decimal(15,4)",
                precision: 15,
                scale: 4,
                nullable: true);

            migrationBuilder.AddColumn<decimal>(
                name: "sale_former_price",
                table: "product_history",
                type: "decimal(15,4)",
                precision: 15,
                scale: 4,
                nullable: true);

            migrationBuilder.AddColumn<decimal>(
                name: "sale_price",
                table: "product_history",
                type: "decimal(15,4)",
                precision: 15,
                scale: 4,
                nullable: true);

            migrationBuilder.AddColumn<decimal>(
                name: "price_before_sale",
                table: "product",
                type: "decimal(15,4)",
                precision: 15,
                scale: 4,
                nullable: true);

            migrationBuilder.AddColumn<decimal>(
                name: "sale_former_price",
                table: "product",
                type: "decimal(15,4)",
                precision: 15,
                scale: 4,
                nullable: true);

            migrationBuilder.AddColumn<decimal>(
                name: "sale_price",
                table: "product",
                type: "decimal(15,4)",
                precision: 15,
                scale: 4,
                nullable: true);
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropColumn(
                name: "price_before_sale",
                table: "product_history");

            migrationBuilder.DropColumn(
                name: "sale_former_price",
                table: "product_history");

            migrationBuilder.DropColumn(
                name: "sale_price",
                table: "product_history");

            migrationBuilder.DropColumn(
                name: "price_before_sale",
                table: "product");

            migrationBuilder.DropColumn(
                name: "sale_former_price",
                table: "product");

            migrationBuilder.DropColumn(
                name: "sale_price",
                table: "product");
        }
    }
}
