using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace Admin.Data.Migrations
{
    /// <inheritdoc />
    public partial class FormProgress : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<int>(
                name: "done",
                table: "confirmed_actions",
                type: "int",
                nullable: true);

            migrationBuilder.AddColumn<string>(
                name: "form_id",
                table: "confirmed_actions",
                type: "varchar(64)",
                maxLength: 64,
                nullable: true)
                .Annotation("MySql:CharSet", "utf8mb4");

            migrationBuilder.AddColumn<int>(
                name: "total",
                table: "confirmed_actions",
                type: "int",
                nullable: true);

            migrationBuilder.CreateIndex(
                name: "ix_confirmed_actions_form_id",
                table: "confirmed_actions",
                column: "form_id");
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropIndex(
                name: "ix_confirmed_actions_form_id",
                table: "confirmed_actions");

            migrationBuilder.DropColumn(
                name: "done",
                table: "confirmed_actions");

            migrationBuilder.DropColumn(
                name: "form_id",
                table: "confirmed_actions");

            migrationBuilder.DropColumn(
                name: "total",
                table: "confirmed_actions");
        }
    }
}
