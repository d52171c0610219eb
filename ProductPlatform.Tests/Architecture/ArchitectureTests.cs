using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Architecture;

/// <summary>Tests the dependencies between projects and namespaces.</summary>
public sealed class ArchitectureTests
{
    public static TheoryData<string> All => [.. ProductAssembly.All.Select(assembly => assembly.Name)];

    /// <summary>Projects and the prefixes of assembly names that they must not reference.</summary>
    public static TheoryData<string, string> Forbidden =>
        new()
        {
            { "Admin.Api", "Main." },
            { "Admin.Worker", "Main." },
            { "Admin.Application", "Main." },
            { "Admin.Application", "ProductPlatform.Web" },
            { "Admin.Application", "Microsoft.AspNetCore.Http" },
            { "Admin.Application", "Microsoft.AspNetCore.Mvc" },
            { "Admin.Importing", "Admin.Data" },
            { "Admin.Importing", "Microsoft.AspNetCore" },
            { "Admin.Importing", "Microsoft.EntityFrameworkCore" },
            { "ProductPlatform.Search", "Microsoft.EntityFrameworkCore" },
            { "ProductPlatform.Text", "Microsoft.AspNetCore" },
            { "Admin.Data", "Main." },
            { "Admin.Data", "ProductPlatform.Web" },
            { "Main.Data", "ProductPlatform.Web" },
            { "Admin.Worker", "ProductPlatform.Web" },
            { "Main.Worker", "ProductPlatform.Web" },
            { "Main.Api", "Admin." },
            { "Main.Worker", "Admin." },
            { "Main.Data", "Admin." },
            { "ProductPlatform.Catalogue", "Admin." },
            { "ProductPlatform.Catalogue", "Main." },
            { "ProductPlatform.Catalogue", "ProductPlatform." },
            { "ProductPlatform.Catalogue", "Microsoft.AspNetCore" },
            { "ProductPlatform.Catalogue", "Microsoft.EntityFrameworkCore" },
            { "ProductPlatform.Catalogue", "System.Data" },
            { "ProductPlatform.Messaging", "Admin." },
            { "ProductPlatform.Messaging", "Main." },
            { "ProductPlatform.Messaging", "ProductPlatform.Web" },
            { "ProductPlatform.Database", "Admin." },
            { "ProductPlatform.Database", "Main." },
            { "ProductPlatform.Database", "ProductPlatform.Web" },
            { "ProductPlatform.Web", "Admin." },
            { "ProductPlatform.Web", "Main." },
            { "ProductPlatform.ServiceDefaults", "Admin." },
            { "ProductPlatform.ServiceDefaults", "Main." },
            { "ProductPlatform.ServiceDefaults", "Microsoft.EntityFrameworkCore" },
            { "ProductPlatform.ServiceDefaults", "MySqlConnector" },
            { "ProductPlatform.ServiceDefaults", "Pomelo." },
        };

    [Fact]
    public void All_projects_are_checked()
    {
        string[] withoutProduct = ["bench", "deploy", "eng", "offline", "test-support", "ProductPlatform.Scenarios"];
        var projects =
            from file in Repository.Files("*.csproj")
            let name = Path.GetFileNameWithoutExtension(file)
            where
                !withoutProduct.Contains(Repository.GetRelativePath(file).Split('/')[0])
                && !name.EndsWith("Tests", StringComparison.Ordinal)
            // A team's service has rules of its own.
            where name.Split('.')[0] is "Admin" or "Main" or "ProductPlatform"
            select name;

        Assert.Equal(
            projects.Order(StringComparer.Ordinal),
            ProductAssembly.All.Select(assembly => assembly.Name).Order(StringComparer.Ordinal)
        );
    }

    [Theory]
    [MemberData(nameof(All))]
    public void Namespaces_of_a_project_have_no_cycles(string project)
    {
        var uses = ProductAssembly.All.Single(assembly => assembly.Name == project).NamespaceUses();

        var cycles = Cycles.Find(Graph(uses.Keys));

        Assert.True(
            cycles.Count == 0,
            string.Join(
                '\n',
                cycles.SelectMany(cycle =>
                    uses.Where(use => cycle.Contains(use.Key.From) && cycle.Contains(use.Key.To))
                        .Select(use => $"{use.Key.From} -> {use.Key.To}: {use.Value}")
                        .Order(StringComparer.Ordinal)
                )
            )
        );
    }

    /// <summary>The frozen routes and the dashboard use the rest of their API, never the other way round.</summary>
    [Theory]
    [InlineData("Admin.Api", "PythonPair")]
    [InlineData("Admin.Api", "Dashboard")]
    [InlineData("Main.Api", "PythonPair")]
    public void Only_the_program_uses_an_outer_folder(string project, string folder)
    {
        var uses = ProductAssembly.All.Single(assembly => assembly.Name == project).NamespaceUses();

        Assert.Contains(uses.Keys, use => IsInFolder(use.From));
        Assert.Empty(uses.Where(use => IsInFolder(use.Key.To) && !IsInFolder(use.Key.From)).Select(use => use.Value).ToList());

        bool IsInFolder(string space) => $"{space}.".StartsWith($"{project}.{folder}.", StringComparison.Ordinal);
    }

    /// <summary>The check of compiled types leaves out views.</summary>
    [Fact]
    public void No_view_uses_the_routes_of_the_Python_services()
    {
        var views = Repository.Files("*.cshtml").ToList();

        Assert.NotEmpty(views);
        Assert.DoesNotContain(views, view => File.ReadAllText(view).Contains("PythonPair", StringComparison.Ordinal));
    }

    [Fact]
    public void No_view_gets_a_database_context() =>
        Assert.DoesNotContain(Repository.Files("*.cshtml"), view => File.ReadAllText(view).Contains("DbContext", StringComparison.Ordinal));

    [Theory]
    [MemberData(nameof(Forbidden))]
    public void A_project_has_no_forbidden_references(string project, string forbidden) =>
        Assert.DoesNotContain(ProductAssembly.All.Single(assembly => assembly.Name == project).References, reference =>
            reference.StartsWith(forbidden, StringComparison.Ordinal)
        );

    // ProductPlatform.Hosting uses the client for its health check.
    [Theory]
    [MemberData(nameof(All))]
    public void Only_messaging_uses_RabbitMQ_Client(string project) =>
        Assert.True(
            project is "ProductPlatform.Messaging" or "ProductPlatform.Hosting"
                || !ProductAssembly.All.Single(assembly => assembly.Name == project).References.Contains("RabbitMQ.Client")
        );

    [Fact]
    public void A_cycle_is_found_with_all_its_members()
    {
        var graph = Graph([("a", "b"), ("b", "c"), ("c", "a"), ("c", "d"), ("d", "e"), ("e", "f"), ("f", "e"), ("x", "a")]);

        Assert.Equal(["e f", "a b c"], Cycles.Find(graph).Select(cycle => string.Join(' ', cycle)));
    }

    [Fact]
    public void A_graph_without_a_cycle_returns_none() =>
        Assert.Empty(Cycles.Find(Graph([("a", "b"), ("a", "c"), ("b", "d"), ("c", "d")])));

    private static Dictionary<string, IReadOnlySet<string>> Graph(IEnumerable<(string From, string To)> edges) =>
        edges
            .GroupBy(edge => edge.From)
            .ToDictionary(group => group.Key, IReadOnlySet<string> (group) => group.Select(edge => edge.To).ToHashSet());
}
