using ProductPlatform.Workers;

namespace Main.Worker;

internal static class Program
{
    /// <summary>Without a command, the process runs the consumers and jobs of <see cref="MainWorker.AddWork"/>.</summary>
    public static Task<int> Main(string[] args) =>
        WorkerHost.RunAsync<MainWorker>(
            args,
            MigrateCommand.Create<MainWorker, MainDbContext>(addServices: builder => builder.AddMainKeys()),
            DatabaseCommand.Create<MainWorker, MainDbContext>(MainDataExtensions.ConnectionName),
            RelayCommand.Create<MainWorker>(builder => builder.AddMainPublishing()),
            ImportCommand.Create()
        );
}
