using Microsoft.EntityFrameworkCore.Migrations;

#nullable disable

namespace Admin.Data.Migrations
{
    /// <inheritdoc />
    public partial class WebhookAnswersAndSkips : Migration
    {
        /// <inheritdoc />
        protected override void Up(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.AddColumn<bool>(
                name: "accepts_redirects",
                table: "webhooks",
                type: "tinyint(1)",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<string>(
                name: "failed_id",
                table: "webhooks",
                type: "varchar(100)",
                maxLength: 100,
                nullable: true)
                .Annotation("MySql:CharSet", "utf8mb4");

            migrationBuilder.AddColumn<bool>(
                name: "is_pause_mail_due",
                table: "webhooks",
                type: "tinyint(1)",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<string>(
                name: "skipped_id",
                table: "webhooks",
                type: "varchar(100)",
                maxLength: 100,
                nullable: true)
                .Annotation("MySql:CharSet", "utf8mb4");

            migrationBuilder.AddColumn<string>(
                name: "answer",
                table: "webhook_attempts",
                type: "varchar(300)",
                maxLength: 300,
                nullable: true)
                .Annotation("MySql:CharSet", "utf8mb4");

            migrationBuilder.AddColumn<bool>(
                name: "is_accepted_redirect",
                table: "webhook_attempts",
                type: "tinyint(1)",
                nullable: false,
                defaultValue: false);

            migrationBuilder.AddColumn<bool>(
                name: "is_skipped",
                table: "webhook_attempts",
                type: "tinyint(1)",
                nullable: false,
                defaultValue: false);
        }

        /// <inheritdoc />
        protected override void Down(MigrationBuilder migrationBuilder)
        {
            migrationBuilder.DropColumn(
                name: "accepts_redirects",
                table: "webhooks");

            migrationBuilder.DropColumn(
                name: "failed_id",
                table: "webhooks");

            migrationBuilder.DropColumn(
                name: "is_pause_mail_due",
                table: "webhooks");

            migrationBuilder.DropColumn(
                name: "skipped_id",
                table: "webhooks");

            migrationBuilder.DropColumn(
                name: "answer",
                table: "webhook_attempts");

            migrationBuilder.DropColumn(
                name: "is_accepted_redirect",
                table: "webhook_attempts");

            migrationBuilder.DropColumn(
                name: "is_skipped",
                table: "webhook_attempts");
        }
    }
}
