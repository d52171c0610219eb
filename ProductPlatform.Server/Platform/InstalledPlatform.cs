using ProductPlatform.Processes.CommandLine;

namespace ProductPlatform.Server.Platform;

/// <summary>The services of a release with the settings of this server.</summary>
internal sealed record InstalledPlatform(Release Release, Site Site, SettingsFile Settings) : IPlatform
{
    public const string User = "productplatform";

    public string? PictureFolder => Settings["Pictures__Bucket"] is null ? Settings["Pictures__Folder"] : null;

    /// <summary>Whether <see cref="Settings"/> are the last valid ones instead of the owner's file.</summary>
    public bool HasRefusedFile { get; private init; }

    public string Version => Release.Version;

    public string RestoreMarker => Paths.RestoreMarker;

    public IReadOnlyList<string> FurtherDatabases =>
        SavedDatabase.FindFurther(
            from variable in Settings.Variables
            let parts = variable.Key.Split("__", 2)
            where parts is ["ConnectionStrings", _] && !string.IsNullOrEmpty(variable.Value)
            select parts[1]
        );

    public string AdminCommand => $"{PrintedCommands.ServerPrefix} admin-worker";

    public string RepairCommand => Remedy.Repair.Command;

    public ServerOptions Options => Settings.Bind<ServerOptions>(ServerOptions.SectionName);

    public ServiceUnit Unit =>
        new(Release, Site.Ports)
        {
            IsOfInstallation = true,
            PictureFolder = PictureFolder,
            WithSocket = SocketUnit.ListServices(Site),
        };

    /// <exception cref="OperationException">The platform isn't installed.</exception>
    public static InstalledPlatform Open() =>
        Release.Current is { } release && Site.Find() is { } site
            ? new InstalledPlatform(release, site, SettingsFile.Read())
            : throw new OperationException(
                "ProductPlatform is not installed on this server. In the archive, run: sudo ./productplatform install <host> --email <address>\n"
                    + "To bring back the shop of a lost server, run this instead: sudo ./productplatform restore --from <repository>"
            );

    /// <summary>Like <see cref="Open"/>, but if the owner's file is refused, it has the settings with which the services run.</summary>
    public static InstalledPlatform OpenRunning()
    {
        var platform = Open();
        if (SettingsCheck.FindKnownProblems(platform.Settings) is [] || AppliedSettings.Find() is not { } applied)
            return platform;

        if (platform.Settings.FindMistake<ServerOptions>(ServerOptions.SectionName) is null)
            applied.SetServerOptionsOf(platform.Settings);
        return platform with { Settings = applied, HasRefusedFile = true };
    }

    /// <summary>Returns the program with the user and the variables of its unit, and without the variables of the operator's shell.</summary>
    public Command GetProgram(Service service) =>
        Cli.Wrap(Release.GetProgram(service))
            .WithWorkingDirectory(Path.GetDirectoryName(Release.GetProgram(service))!)
            .WithCredentials(credentials => credentials.SetUserName(User))
            .WithEnvironmentVariables(variables =>
            {
                foreach (var name in Environment.GetEnvironmentVariables().Keys.Cast<string>().Except(["PATH", "TERM"]))
                    variables.Set(name, null);
                variables.Set("HOME", Paths.Home);
                foreach (
                    var (name, value) in Unit
                        .Defaults.Concat(Settings.Variables)
                        .ExceptBy(ServerOptions.PrivateVariables, variable => variable.Key)
                )
                {
                    variables.Set(name, value);
                }
            });

    public Task HandOverPicturesAsync(CancellationToken cancellationToken) => PrepareFoldersAsync(cancellationToken);

    public async Task StartAsync(IReadOnlyList<Service> services, CancellationToken cancellationToken)
    {
        await PrepareFoldersAsync(cancellationToken);
        await RunUnitsAsync("start", services, cancellationToken);
        using var health = new Health(Site, Settings);
        await health.WaitAsync(services, failure => failure.IsOutage, cancellationToken);
    }

    public async Task StopAsync(CancellationToken cancellationToken)
    {
        await Systemd.RunAsync(["stop", .. Service.All.Select(Units.GetName)], cancellationToken);
        // Root is about to write the pictures, and no service can change their folder anymore.
        RefuseLinkedPictures();
    }

    /// <summary>The services own their home, so a link in it could make root read or write any folder.</summary>
    public void RefuseLinkedPictures()
    {
        for (
            var path = PictureFolder?.TrimEnd('/');
            path?.StartsWith($"{Paths.Home}/", StringComparison.Ordinal) == true;
            path = Path.GetDirectoryName(path)
        )
        {
            if (new FileInfo(path).LinkTarget is not null)
            {
                throw new OperationException(
                    $"{path} is a link. To keep the pictures elsewhere, set Pictures__Folder and run: sudo productplatform restart"
                );
            }
        }
    }

    public static async Task CreateUserAsync(CancellationToken cancellationToken)
    {
        if (await Tool.Create("id", User).TryRunAsync(cancellationToken) is null)
        {
            await Tool.Create("useradd", "--system", "--user-group", "--home-dir", Paths.Home, "--shell", "/usr/sbin/nologin", User)
                .RunAsync(cancellationToken);
        }
    }

    /// <summary>Gives the user of the services its folders, and the pictures that root has restored.</summary>
    public async Task PrepareFoldersAsync(CancellationToken cancellationToken)
    {
        Directory.CreateDirectory(Paths.State);
        Directory.CreateDirectory(Paths.Home);
        if (PictureFolder is { } pictures)
            Directory.CreateDirectory(pictures);
        // chown follows no links here. A folder that the owner has chosen elsewhere only gets its new files changed.
        await Tool.Create("chown", "--recursive", "--no-dereference", $"{User}:", Paths.Home).RunAsync(cancellationToken);
        if (PictureFolder is { } other && !other.StartsWith($"{Paths.Home}/", StringComparison.Ordinal))
            await Tool.Create("chown", "--recursive", "--no-dereference", "--from=root", $"{User}:", other).RunAsync(cancellationToken);
    }

    /// <summary>Restarts all services, and waits until they serve pages and have no other failures than the known ones.</summary>
    /// <exception cref="OperationException">A service doesn't work. The message has the end of its log.</exception>
    public async Task RestartAsync(IReadOnlyList<HealthFailure> known, CancellationToken cancellationToken)
    {
        await RunUnitsAsync("restart", Service.All, cancellationToken);
        using var health = new Health(Site, Settings);
        await health.WaitAsync(Service.All, IsNew, cancellationToken);

        // The mail server is no part of this machine.
        bool IsNew(HealthFailure failure) =>
            failure.IsOutage
            || (
                failure.Check != "mail"
                && !failure.IsAboutData
                && !known.Any(old => (old.Service, old.Check) == (failure.Service, failure.Check))
            );
    }

    /// <summary>Restarts one service, and waits until it does its work.</summary>
    /// <exception cref="OperationException">It doesn't. The message has the end of its log.</exception>
    public async Task RestartAsync(Service service, CancellationToken cancellationToken)
    {
        await RunUnitsAsync("restart", [service], cancellationToken);
        using var health = new Health(Site, Settings);
        await health.WaitAsync([service], failure => failure.IsOutage, cancellationToken);
    }

    public async Task<List<HealthFailure>> FindFailuresAsync(CancellationToken cancellationToken)
    {
        using var health = new Health(Site, Settings);
        return await health.FindFailuresAsync(Service.All, cancellationToken);
    }

    private static async Task RunUnitsAsync(string action, IReadOnlyList<Service> services, CancellationToken cancellationToken)
    {
        // This resets the number of automatic restarts, by which Health recognizes a service that keeps crashing.
        await Tool.Create("systemctl", ["reset-failed", .. services.Select(Units.GetName)]).TryRunAsync(cancellationToken);
        await Systemd.RunAsync([action, .. services.Select(Units.GetName)], cancellationToken);
    }
}
