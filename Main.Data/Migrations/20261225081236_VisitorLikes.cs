using System;
using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace Main.Data.Migrations
{
    /// <inheritdoc />
    public partial class VisitorLikes : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AlterColumn<int>(
                name: "user_id",
                table: "product_user",
                type: "int",
                nullable: true,
                oldClrType: typeof(int),
                oldType: "int");

            migrationBuilder.AddColumn<Guid>(
                name: "visitor_id",
                table: "product_user",
                type: "char(36)",
                nullable: true,
                collation: "ascii_general_ci");

            migrationBuilder.AddColumn<int>(
                name: "likes",
                table: "product",
                type: "int",
                nullable: false,
                defaultValue: 0);

            migrationBuilder.CreateTable(
                name: "removed_likes",
                columns: table => new
                {
                    id = table.Column<long>(type: "bigint", nullable: false),
                    product_id = table.Column<int>(type: "int", nullable: false),
                    message_id = table.Column<Guid>(type: "char(36)", nullable: false, collation: "ascii_general_ci"),
                    removal_id = table.Column<Guid>(type: "char(36)", nullable: false, collation: "ascii_general_ci"),
                    removed_at = table.Column<DateTime>(type: "datetime(6)", nullable: false)
                },
                constraints: table =>
                {
                    table.PrimaryKey("PK_removed_likes", x => x.id);
                })
                .Annotation("MySql:CharSet", "utf8mb4");

            migrationBuilder.CreateIndex(
                name: "ux_product_user_visitor_product",
                table: "product_user",
                columns: new[] { "visitor_id", "product_id" },
                unique: true);

            migrationBuilder.CreateIndex(
                name: "ix_product_likes",
                table: "product",
                columns: new[] { "deleted_at", "likes" });

            migrationBuilder.CreateIndex(
                name: "ix_removed_likes_product",
                table: "removed_likes",
                column: "product_id");

            migrationBuilder.CreateIndex(
                name: "ix_removed_likes_removed_at",
                table: "removed_likes",
                column: "removed_at");

            // At this level, counting doesn't lock the likes, so a running version can still add some.
            migrationBuilder.Sql(
                """
                SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
                UPDATE product SET likes = (SELECT COUNT(*) FROM product_user WHERE product_user.product_id = product.id)
                """,
                suppressTransaction: true);
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropTable(
                name: "removed_likes");

            migrationBuilder.DropIndex(
                name: "ux_product_user_visitor_product",
                table: "product_user");

            migrationBuilder.DropIndex(
                name: "ix_product_likes",
                table: "product");

            migrationBuilder.DropColumn(
                name: "visitor_id",
                table: "product_user");

            migrationBuilder.DropColumn(
                name: "likes",
                table: "product");

            migrationBuilder.AlterColumn<int>(
                name: "user_id",
                table: "product_user",
                type: "int",
                nullable: false,
                defaultValue: 0,
                oldClrType: typeof(int),
                oldType: "int",
                oldNullable: true);
        }
    }
}
