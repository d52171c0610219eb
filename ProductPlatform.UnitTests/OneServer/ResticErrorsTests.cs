using System.Text.Json;
using ProductPlatform.Server.OffSite;

namespace ProductPlatform.UnitTests.OneServer;

/// <summary>Tests that a failure of restic keeps its reason. The lines are those of restic 0.14 and 0.18.</summary>
public sealed class ResticErrorsTests
{
    private static readonly string[] Frames =
    [
        "client.RemoveObject",
        "github.com/restic/restic/internal/backend/s3.(*Backend).Remove",
        "\tgithub.com/restic/restic/internal/backend/s3/s3.go:390",
        "github.com/cenkalti/backoff/v4.doRetryNotify[...]",
        "\tgithub.com/cenkalti/backoff/v4@v4.3.0/retry.go:88",
        "runtime.goexit",
        "\truntime/asm_amd64.s:1700",
    ];

    [Theory]
    [InlineData("Undeletable", "Remove(<lock/6283e9bf15>) failed: client.RemoveObject: Access Denied")]
    [InlineData("Undeletable", "Remove(<snapshot/497ea3276e>) returned error, retrying after 1.3s: client.RemoveObject: Access Denied")]
    [InlineData("Undeletable", "Remove(<lock/42a736968e>) returned error, retrying after 1.31013006s: file does not exist")]
    [InlineData("Undeletable", "Remove(<lock/5a5ecb93f3>) failed: Remove /shop/locks/5a5ecb93f3dbf7c9: file does not exist")]
    [InlineData("Undeletable", "unable to remove snapshot/34b0ba91bad8eb1b from the repository")]
    [InlineData("Denied", "Save(<lock/6283e9bf15>) failed: client.PutObject: Access Denied")]
    [InlineData("Unreachable", "Fatal: unable to open config file: dial tcp 192.0.2.1:9000: connect: permission denied")]
    [InlineData("Other", "Fatal: repository contains errors")]
    public void The_reason_stays_before_any_number_of_frames_and_other_lines(string cause, string reason)
    {
        var errors = new ResticErrors();
        string[] lines = ["loading indexes", reason, .. Enumerable.Range(0, 20).Select(n => $"line {n}"), .. Frames, .. Frames];

        Array.ForEach(lines, errors.Add);

        Assert.Equal((cause, reason), (errors.Cause.ToString(), errors.Reason));
        Assert.EndsWith("line 18\nline 19", errors.Rest, StringComparison.Ordinal);
    }

    [Fact]
    public void The_line_that_status_shows_has_the_reason_of_an_unknown_error_in_JSON()
    {
        var errors = new ResticErrors();
        errors.Add(
            JsonSerializer.Serialize(new { message_type = "exit_error", message = $"The bucket is archived\n{string.Join('\n', Frames)}" })
        );

        var exception = new ResticException(errors.Cause, RepositoryAddress.Parse("/mnt/shop"), errors.Reason, errors.Rest);

        Assert.Equal("restic has failed with /mnt/shop. (restic: The bucket is archived)", exception.Message);
    }
}
