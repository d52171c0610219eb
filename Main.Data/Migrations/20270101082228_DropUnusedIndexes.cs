using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace Main.Data.Migrations
{
    /// <inheritdoc />
    public partial class DropUnusedIndexes : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropIndex(
                name: "ix_product_category",
                table: "product");

            migrationBuilder.DropIndex(
                name: "ix_product_category_likes",
                table: "product");

            migrationBuilder.DropIndex(
                name: "ix_product_category_price",
                table: "product");

            migrationBuilder.DropIndex(
                name: "ix_product_featured",
                table: "product");

            migrationBuilder.DropIndex(
                name: "ix_product_price",
                table: "product");
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.CreateIndex(
                name: "ix_product_category",
                table: "product",
                columns: new[] { "deleted_at", "category" });

            migrationBuilder.CreateIndex(
                name: "ix_product_category_likes",
                table: "product",
                columns: new[] { "deleted_at", "category", "likes" });

            migrationBuilder.CreateIndex(
                name: "ix_product_category_price",
                table: "product",
                columns: new[] { "deleted_at", "category", "price" });

            migrationBuilder.CreateIndex(
                name: "ix_product_featured",
                table: "product",
                columns: new[] { "deleted_at", "featured" });

            migrationBuilder.CreateIndex(
                name: "ix_product_price",
                table: "product",
                columns: new[] { "deleted_at", "price" });
        }
    }
}
