using Xunit.Abstractions;
using Xunit.Sdk;

namespace ProductPlatform.Tests.Fixtures;

/// <summary>A theory whose first case is in every run. The other cases have the category Long.</summary>
[XunitTestCaseDiscoverer("ProductPlatform.Tests.Fixtures." + nameof(SampledTheoryDiscoverer), "ProductPlatform.Tests")]
public sealed class SampledTheoryAttribute : TheoryAttribute;

/// <summary>Adds the category to the cases, because xunit 2 has no traits for single cases.</summary>
public sealed class SampledTheoryDiscoverer(IMessageSink messages) : TheoryDiscoverer(messages)
{
    public override IEnumerable<IXunitTestCase> Discover(
        ITestFrameworkDiscoveryOptions discoveryOptions,
        ITestMethod testMethod,
        IAttributeInfo theoryAttribute
    )
    {
        var cases = base.Discover(discoveryOptions, testMethod, theoryAttribute).ToList();
        foreach (var other in cases.Skip(1))
            other.Traits["Category"] = ["Long"];
        return cases;
    }
}
