namespace ProductPlatform.AppHost.Storage;

/// <summary>
/// A worker that a team has added to the AppHost. The data folder records its project, because a command or a restore doesn't build the
/// application. The record outlives a start without the worker, as its queues do.
/// </summary>
internal sealed record OwnWorker(string Name, string ProjectPath) : IProjectMetadata
{
    private const string FolderName = "workers";

    /// <summary>Returns the workers that have run with the folder, unless their projects are deleted.</summary>
    public static List<OwnWorker> List(string folder)
    {
        var records = new DirectoryInfo(Path.Combine(folder, FolderName));
        return
        [
            .. from file in records.Exists ? records.GetFiles() : []
            let worker = new OwnWorker(file.Name, File.ReadAllText(file.FullName))
            where File.Exists(worker.ProjectPath)
            select worker,
        ];
    }

    public void Save(string folder) => AtomicFile.Write(Path.Combine(folder, FolderName, Name), ProjectPath);
}
