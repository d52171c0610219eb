using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace Admin.Data.Migrations
{
    /// <inheritdoc />
    public partial class LinkConditions : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<byte[]>(
                name: "account_hash",
                table: "account_links",
                type: "binary(32)",
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "environment",
                table: "account_links",
                type: "varchar(100)",
                maxLength: 100,
                nullable: true)
                .Annotation("MySql:CharSet", "utf8mb4");
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropColumn(
                name: "account_hash",
                table: "account_links");

            migrationBuilder.DropColumn(
                name: "environment",
                table: "account_links");
        }
    }
}
