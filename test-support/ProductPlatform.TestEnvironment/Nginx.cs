using CliWrap;

namespace ProductPlatform.TestEnvironment;

/// <summary>An nginx process with its own configuration.</summary>
internal sealed class Nginx : IAsyncDisposable
{
    private readonly string _program = Requires.Program("nginx");
    private ChildProcess? _process;

    /// <summary>The folder with the configuration. It is deleted on disposal.</summary>
    internal string Directory { get; } = System.IO.Directory.CreateTempSubdirectory("productplatform-nginx-").FullName;

    internal bool HasExited => _process is { HasExited: true };

    internal int Id => _process?.Id ?? throw new InvalidOperationException("Call Run first.");

    private string Configuration => Path.Combine(Directory, "nginx.conf");

    /// <summary>
    /// Starts nginx, or reloads it with another configuration. After a reload, it completes the current requests with the previous
    /// configuration.
    /// </summary>
    /// <param name="http">The content of the <c>http</c> block.</param>
    internal void Run(string http)
    {
        File.WriteAllText(
            Configuration,
            $$"""
            daemon off;
            {{(Environment.IsPrivilegedProcess ? "user root;" : "")}}
            worker_processes 1;
            pid nginx.pid;
            events {}
            http {
                access_log off;
                client_body_temp_path body; proxy_temp_path proxy; fastcgi_temp_path fastcgi; uwsgi_temp_path uwsgi; scgi_temp_path scgi;
                {{http}}
            }
            """
        );
        if (_process is null)
        {
            _process = new ChildProcess(
                Cli.Wrap(_program).WithArguments(["-p", Directory, "-c", Configuration, "-e", Path.Combine(Directory, "error.log")])
            );
        }
        else
        {
            ProcessSignals.Send(_process.Id, ProcessSignal.HangUp);
        }
    }

    public async ValueTask DisposeAsync()
    {
        if (_process is not null)
            await _process.DisposeAsync();
        System.IO.Directory.Delete(Directory, recursive: true);
    }
}
