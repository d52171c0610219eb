namespace ProductPlatform.SystemTests.Build;

/// <summary>Tests the order and the refusals of <c>deploy/install</c>.</summary>
public sealed class CloneInstallTests : IDisposable
{
    private const string Install = "install shop.example.com --email you@example.com";

    private readonly ArchiveCheckout _checkout = new();

    public void Dispose() => _checkout.Dispose();

    [Theory]
    [InlineData("x86_64", "linux-x64")]
    [InlineData("aarch64", "linux-arm64")]
    public async Task The_server_is_checked_before_the_services_are_built_for_its_processor(string processor, string system)
    {
        _checkout.SetMachine("Linux", processor);

        var result = await _checkout.RunAsync($"deploy/{Install} --skip-dns-check");

        Assert.True(result.IsSuccess, result.StandardError);
        Assert.Equal(
            [
                $"publish ProductPlatform.Server {system}",
                $"{Install} --skip-dns-check --check",
                $"publish Admin.Api {system}",
                $"publish Admin.Worker {system}",
                $"publish Main.Api {system}",
                $"publish Main.Worker {system}",
                $"publish ProductPlatform.Server {system}",
                $"{Install} --skip-dns-check",
            ],
            _checkout.Calls
        );
        Assert.Empty(Directory.GetFileSystemEntries(_checkout.GetPath("artifacts")));
    }

    [Fact]
    public async Task A_restore_fetches_its_copy_before_the_services_are_built()
    {
        const string restore = "restore --from s3:https://s3.example.com/shop";

        var result = await _checkout.RunAsync($"deploy/install {restore}");

        Assert.True(result.IsSuccess, result.StandardError);
        Assert.Equal(
            ($"{restore} --check", "publish Admin.Api linux-x64", restore),
            (_checkout.Calls[1], _checkout.Calls[2], _checkout.Calls[^1])
        );
    }

    [Fact]
    public async Task A_failed_check_stops_before_the_services_are_built()
    {
        var result = await _checkout.RunAsync("deploy/install shop.example.com/shop --email you@example.com");

        Assert.Equal((1, "shop.example.com/shop is not a host name.\n"), (result.ExitCode, result.StandardError));
        Assert.DoesNotContain("publish Admin.Api linux-x64", _checkout.Calls);
    }

    [Fact]
    public async Task With_the_option_check_nothing_follows_the_check()
    {
        var result = await _checkout.RunAsync($"deploy/{Install} --check");

        Assert.True(result.IsSuccess, result.StandardError);
        Assert.Equal(["publish ProductPlatform.Server linux-x64", $"{Install} --check"], _checkout.Calls);
    }

    [Fact]
    public async Task The_build_is_killed_before_the_shop_and_then_installs_nothing()
    {
        _checkout.FailingProject = "Admin.Api";

        var result = await _checkout.RunAsync($"deploy/{Install}");

        Assert.Equal(["nice 19, oom_score_adj 1000"], await File.ReadAllLinesAsync(_checkout.GetPath("priority")));
        Assert.Equal(1, result.ExitCode);
        Assert.EndsWith("Nothing was installed or changed.\n", result.StandardError, StringComparison.Ordinal);
        Assert.DoesNotContain(Install, _checkout.Calls);
    }

    [Fact]
    public async Task All_problems_of_the_build_are_listed_before_it_starts()
    {
        _checkout.SetMachine("Linux", "armv7l");
        _checkout.SetAvailableMemory(mebibytes: 500);
        _checkout.SetFreeSpace(mebibytes: 1000);
        _checkout.Programs.Add("dotnet", "echo 'A compatible .NET SDK was not found.' >&2; exit 155");

        var result = await _checkout.RunAsync($"deploy/{Install}");

        Assert.Equal((1, ""), (result.ExitCode, result.StandardOutput));
        Assert.All(["is armv7l", "dotnet-install.sh", "500 MiB are available", "has 1000 MiB free"], problem =>
            Assert.Contains(problem, result.StandardError, StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task An_SDK_without_ICU_needs_only_that_library()
    {
        _checkout.Programs.Add("dotnet", "echo \"Couldn't find a valid ICU package installed on the system.\" >&2; exit 134");

        var result = await _checkout.RunAsync($"deploy/{Install}");

        Assert.Equal((1, ""), (result.ExitCode, result.StandardOutput));
        Assert.Contains("apt-get install --yes '^libicu[0-9]+$'", result.StandardError, StringComparison.Ordinal);
        Assert.DoesNotContain("dotnet-install.sh", result.StandardError, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_SDK_of_the_owner_is_used_if_that_of_the_system_is_too_old()
    {
        var folder = Directory.CreateDirectory(_checkout.GetPath("home/.dotnet")).FullName;
        File.Move(Path.Combine(_checkout.Programs.Folder, "dotnet"), Path.Combine(folder, "dotnet"));
        _checkout.Programs.Add("dotnet", "echo 'A compatible .NET SDK was not found.' >&2; exit 155");

        var result = await _checkout.RunAsync($"deploy/{Install} --check");

        Assert.True(result.IsSuccess, result.StandardError);
        Assert.Contains($"{Install} --check", _checkout.Calls);
    }
}
