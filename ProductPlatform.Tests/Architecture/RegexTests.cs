using Mono.Cecil;
using Mono.Cecil.Cil;

namespace ProductPlatform.Tests.Architecture;

/// <summary>
/// Tests that all regular expressions have a timeout. Without one, the time can grow with the square of the input or faster.
/// </summary>
public sealed class RegexTests
{
    private const string Regex = "System.Text.RegularExpressions.Regex";

    public static TheoryData<string> All => ArchitectureTests.All;

    [Theory]
    [MemberData(nameof(All))]
    public void Every_regular_expression_has_a_timeout(string project)
    {
        var assembly = ProductAssembly.All.Single(assembly => assembly.Name == project);
        var generated = FindGenerated(assembly).ToList();

        Assert.Equal(Sources.Find(project).Sum(file => File.ReadAllText(file).AsSpan().Count("[GeneratedRegex(")), generated.Count);
        Assert.Empty(generated.Where(attribute => !HasLimit(attribute)).Select(attribute => attribute.ConstructorArguments[0].Value));
        Assert.Empty(assembly.Methods.Where(method => Calls(method).Any(HasNoTimeout)).Select(method => method.FullName));
    }

    private static IEnumerable<CustomAttribute> FindGenerated(ProductAssembly assembly) =>
        from member in assembly.Methods.Concat<ICustomAttributeProvider>(assembly.Properties)
        from attribute in member.CustomAttributes
        where attribute.AttributeType.Name == "GeneratedRegexAttribute"
        select attribute;

    private static bool HasLimit(CustomAttribute attribute) => attribute.ConstructorArguments is [_, _, { Value: int and > 0 }, ..];

    /// <summary>Returns the called methods. Those in a query are only named, because the database runs them with its own limit.</summary>
    private static IEnumerable<MethodReference> Calls(MethodDefinition method) =>
        method.HasBody
            ? method
                .Body.Instructions.Where(instruction => instruction.OpCode != OpCodes.Ldtoken)
                .Select(instruction => instruction.Operand)
                .OfType<MethodReference>()
            : [];

    /// <summary>Whether the call takes a pattern without a timeout. Generated code uses the constructor without parameters.</summary>
    private static bool HasNoTimeout(MethodReference call) =>
        call.DeclaringType.FullName == Regex
        && (!call.HasThis || call.Name == ".ctor")
        && call.Name is not "Escape" and not "Unescape"
        && call.Parameters.Count > 0
        && call.Parameters.All(parameter => parameter.ParameterType.FullName != "System.TimeSpan");
}
