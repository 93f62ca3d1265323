using System.Reflection;
using Xunit.Sdk;
using Xunit.v3;

namespace Failover.TestSupport;

/// <summary>
/// A row of a theory, for the long run. The theory needs at least one <c>InlineData</c> row; otherwise use <see cref="OptInTheoryAttribute"/>.
/// </summary>
[AttributeUsage(AttributeTargets.Method, AllowMultiple = true)]
internal sealed class MoreDataAttribute(params object?[] data) : DataAttribute
{
    public override bool SupportsDiscoveryEnumeration() => true;

    public override ValueTask<IReadOnlyCollection<ITheoryDataRow>> GetData(MethodInfo testMethod, DisposalTracker disposalTracker) =>
        ValueTask.FromResult<IReadOnlyCollection<ITheoryDataRow>>(OptIn.IsSet(OptIn.MoreCases) ? [ConvertDataRow(data)] : []);
}
