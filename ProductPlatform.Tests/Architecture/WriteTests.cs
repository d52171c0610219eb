using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using Microsoft.Extensions.Hosting;
using Mono.Cecil;

namespace ProductPlatform.Tests.Architecture;

/// <summary>Tests that Admin.Api changes data only through the operations of Admin.Application, which authorize and audit.</summary>
public sealed partial class WriteTests
{
    /// <summary>The writes that belong to a request itself, and are no action of staff.</summary>
    private static readonly string[] Allowed =
    [
        // The idempotency keys of forms and API requests.
        "ConfirmedActions.",
        // The warm-up, which rolls back.
        "ProductStore.RehearseAsync",
        // Authentication records the last use.
        "ApiTokens.FindAsync",
        "Sessions.FindAsync",
        // The list of changes gives new entries their positions before it reads them.
        "ChangeFeed.ReadAsync",
        "ChangeFeed.FindStartAsync",
        // These only read, but need a transaction with options.
        "ActionProgressExtensions.FindProgressAsync",
        "SearchExport.ReadAsync",
    ];

    private static readonly string[] BelowOperations = ["Admin.Data", "ProductPlatform.Database", "ProductPlatform.Messaging"];

    [Fact]
    public void Pages_and_endpoints_write_only_through_operations()
    {
        var writes = FindWrites("Admin.Api")
            .FindAll(write => !Array.Exists(Allowed, allowed => write.Contains($"calls {allowed}", StringComparison.Ordinal)));

        Assert.True(writes.Count == 0, $"Move these calls into operations:\n{string.Join('\n', writes)}");
    }

    [Theory]
    [InlineData("ProductOperations calls ProductStore.UpdateAsync")]
    [InlineData("SettingOperations calls ShopStore.SaveAsync")]
    [InlineData("AuditTrail calls AuditLog.Add")]
    public void The_writes_of_operations_are_found(string write) => Assert.Contains(write, FindWrites("Admin.Application"));

    /// <summary>Returns the calls of a project that lead to a write without passing an operation.</summary>
    private static List<string> FindWrites(string project)
    {
        var callers = BelowOperations.SelectMany(ListCalls).ToLookup(call => Identify(call.Callee), call => Identify(call.Caller));
        HashSet<string> writers = [];
        var waiting = new Stack<string>(callers.Select(callee => callee.Key).Where(callee => Write.IsMatch(callee)));
        while (waiting.TryPop(out var writer))
        {
            foreach (var caller in callers[writer].Where(writers.Add))
                waiting.Push(caller);
        }

        return
        [
            .. ListCalls(project)
                .Where(call => !IsRegistration(call.Callee))
                .Where(call => writers.Contains(Identify(call.Callee)) || Write.IsMatch(Identify(call.Callee)))
                .Select(call => $"{Outermost(call.Caller.DeclaringType).Name} calls {call.Callee.DeclaringType.Name}.{call.Callee.Name}")
                .Distinct(),
        ];
    }

    /// <summary>A method also calls its lambdas, and the state machine that has its asynchronous code.</summary>
    private static IEnumerable<(MethodDefinition Caller, MethodReference Callee)> ListCalls(string project) =>
        from method in ProductAssembly.All.Single(assembly => assembly.Name == project).Methods
        where method.HasBody
        from callee in method.Body.Instructions.Select(step => step.Operand).OfType<MethodReference>().Concat(FindStateMachine(method))
        select (method, callee);

    private static IEnumerable<MethodDefinition> FindStateMachine(MethodDefinition method) =>
        method
            .CustomAttributes.Where(attribute =>
                attribute.AttributeType.Name.EndsWith(nameof(StateMachineAttribute), StringComparison.Ordinal)
            )
            .SelectMany(attribute => ((TypeReference)attribute.ConstructorArguments[0].Value).Resolve().Methods);

    /// <summary>A registration can name a job that writes later.</summary>
    private static bool IsRegistration(MethodReference method) =>
        method.Parameters is [var first, ..] && first.ParameterType.Name == nameof(IHostApplicationBuilder);

    private static string Identify(MethodReference method) => $"{method.DeclaringType.GetElementType().FullName}.{method.Name}";

    private static TypeDefinition Outermost(TypeDefinition type) => type.DeclaringType is { } outer ? Outermost(outer) : type;

    [GeneratedRegex(
        """
            ^Microsoft\.EntityFrameworkCore\..*\.(SaveChanges|Execute(Update|Delete|Sql)|BeginTransaction) |
            ^Microsoft\.EntityFrameworkCore\.Db(Context|Set`1)\.(Add|Attach|Remove|Update) |
            ^Microsoft\.AspNetCore\.Identity\.UserManager`1\.(Add|Change|Create|Delete|Redeem|Remove|Reset|Set|Update)
            """,
        RegexOptions.IgnorePatternWhitespace,
        matchTimeoutMilliseconds: 5000
    )]
    private static partial Regex Write { get; }
}
