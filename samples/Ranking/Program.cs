using ProductPlatform.Workers;
using Ranking;

return await WorkerHost.RunAsync<RankingWorker>(
    args,
    MigrateCommand.Create<RankingWorker, RankingDb>(),
    DatabaseCommand.Create<RankingWorker, RankingDb>(RankingDb.ConnectionName)
);
