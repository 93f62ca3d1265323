using Xunit.Sdk;
using Xunit.v3;

namespace Failover.TestSupport;

/// <summary>Hides tests that were not requested, so that "skipped" always means that the machine lacks something.</summary>
internal sealed class OptInDiscoverer : IXunitTestCaseDiscoverer
{
    public ValueTask<IReadOnlyCollection<IXunitTestCase>> Discover(
        ITestFrameworkDiscoveryOptions discoveryOptions, IXunitTestMethod testMethod, IFactAttribute factAttribute)
    {
        if (!((IOptInTest)factAttribute).IsRequested)
        {
            return ValueTask.FromResult<IReadOnlyCollection<IXunitTestCase>>([]);
        }

        IXunitTestCaseDiscoverer standard = factAttribute is ITheoryAttribute ? new TheoryDiscoverer() : new FactDiscoverer();
        return standard.Discover(discoveryOptions, testMethod, factAttribute);
    }
}
