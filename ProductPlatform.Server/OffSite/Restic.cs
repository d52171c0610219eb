using System.ComponentModel;
using System.Text;

namespace ProductPlatform.Server.OffSite;

/// <summary>Runs a command of restic 0.14 or later. The keys are in its environment, because all users can read arguments.</summary>
/// <param name="StateFolder">The folder for the script that gives ssh its password.</param>
internal sealed record Restic(OffSiteKeys Keys, string StateFolder)
{
    /// <summary>restic repeats a failed request for up to 15 minutes, also if the cause is one that lasts.</summary>
    private const int MaxRetries = 3;

    /// <summary>After an interruption, restic needs some time to remove its lock.</summary>
    private static readonly TimeSpan CleanupTime = TimeSpan.FromSeconds(20);

    public TimeSpan Timeout { get; init; } = TimeSpan.FromHours(6);

    /// <summary>Whether the command waits for a network that fails. That is worthwhile only during a transfer.</summary>
    public bool WaitsForNetwork { get; init; } = true;

    public string WorkingFolder { get; init; } = "/";

    public string Input { get; init; } = "";

    /// <summary>Whether the standard output is read and discarded, because it is as large as a backup.</summary>
    public bool DiscardsOutput { get; init; }

    /// <summary>Returns the standard output.</summary>
    /// <exception cref="ResticException">The command has failed.</exception>
    public async Task<string> RunAsync(string[] arguments, CancellationToken cancellationToken)
    {
        using var killing = new CancellationTokenSource();
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        await using var registration = stopping.Token.Register(() => killing.CancelAfter(CleanupTime));
        stopping.CancelAfter(Timeout);
        var (output, errors, retries) = (new StringBuilder(), new ResticErrors(), 0);
        try
        {
            var result = await Create(arguments)
                .WithStandardInputPipe(PipeSource.FromString(Input))
                .WithStandardOutputPipe(DiscardsOutput ? PipeTarget.ToStream(Stream.Null) : PipeTarget.ToStringBuilder(output))
                .WithStandardErrorPipe(PipeTarget.ToDelegate(ReadError))
                .ExecuteAsync(killing.Token, stopping.Token);
            cancellationToken.ThrowIfCancellationRequested();
            // restic 0.18 ends with 0 although it has not deleted its lock or an off-site backup.
            if (result.IsSuccess && errors.Cause != ResticCause.Undeletable)
                return output.ToString();
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            if (retries < MaxRetries)
                errors.Add($"Timed out after {Timeout.TotalMinutes:0.#} min.");
        }
        catch (Win32Exception exception)
        {
            throw new OperationException("restic is missing. Install it: sudo apt-get install --yes restic", exception);
        }

        // A download writes only to this server.
        var cause = errors.Cause == ResticCause.Full && arguments is ["restore", ..] ? ResticCause.LocalDiskFull : errors.Cause;
        throw new ResticException(cause, Keys.Address, Mask(errors.Reason), Mask(errors.Rest));

        void ReadError(string line)
        {
            if (stopping.IsCancellationRequested)
                return;

            errors.Add(line);
            if (IsUselessRetry(line) && ++retries == MaxRetries)
                stopping.Cancel();
        }
    }

    private bool IsUselessRetry(string line) =>
        line.Contains("retrying after", StringComparison.Ordinal)
        && (!WaitsForNetwork || ResticException.FindCause(line) is not (ResticCause.Unreachable or ResticCause.Other));

    private Command Create(string[] arguments) =>
        // Without a cache, restic needs little space on the disk of the shop, and each command shows that the repository works.
        Tool.Create("restic", [.. arguments, "--no-cache", .. CreateSshOption()])
            .WithWorkingDirectory(WorkingFolder)
            .WithValidation(CommandResultValidation.None)
            .WithEnvironmentVariables(CreateVariables());

    private Dictionary<string, string?> CreateVariables()
    {
        // The nightly run has none of the operator's variables, so no other run may depend on them.
        var variables = Environment
            .GetEnvironmentVariables()
            .Keys.Cast<string>()
            .Where(name => name != "PATH")
            .ToDictionary(name => name, string? (_) => null);
        foreach (var (name, value) in Keys.Access)
            variables[name] = value;
        variables["RESTIC_REPOSITORY"] = Keys.Repository;
        variables[OffSiteKeys.PasswordVariable] = Keys.Password;
        variables["TZ"] = "UTC";
        // /tmp can be in memory.
        variables["TMPDIR"] = "/var/tmp";
        if (HasSftpPassword)
        {
            variables["SSH_ASKPASS"] = WritePasswordScript();
            variables["SSH_ASKPASS_REQUIRE"] = "force";
        }

        return variables;
    }

    private bool HasSftpPassword => Keys.Access.GetValueOrDefault(OffSiteKeys.SftpVariable) is { Length: > 0 };

    /// <summary>ssh accepts the server's key at the first connection, and refuses another one later.</summary>
    private string[] CreateSshOption()
    {
        const string options = "-o StrictHostKeyChecking=accept-new -o ConnectTimeout=30 -o ServerAliveInterval=30";
        var signIn = HasSftpPassword ? "-o NumberOfPasswordPrompts=1" : "-o BatchMode=yes";
        return Keys.Address.SshTarget is { } target ? [$"--option=sftp.command=ssh {options} {signIn} {target} -s sftp"] : [];
    }

    private string WritePasswordScript()
    {
        const string script = $"#!/bin/sh\nprintf '%s\\n' \"${OffSiteKeys.SftpVariable}\"\n";
        var path = Path.Combine(StateFolder, "sftp-password");
        if (Files.Read(path) != script)
            AtomicFile.Write(path, script);
        File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserExecute);
        return path;
    }

    private string Mask(string text) =>
        new[]
        {
            Keys.Password,
            Keys.Access.GetValueOrDefault(OffSiteKeys.KeyVariable),
            Keys.Access.GetValueOrDefault(OffSiteKeys.SecretVariable),
            Keys.Access.GetValueOrDefault(OffSiteKeys.SftpVariable),
        }
            .Where(secret => secret?.Length >= SecretMask.MinLength)
            .Aggregate(text, (rest, secret) => rest.Replace(secret!, SecretMask.Mask, StringComparison.Ordinal));
}
