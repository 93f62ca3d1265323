using System.Reflection;
using System.Text;
using Failover.Membership;

namespace Failover.IntegrationTests.Randomized;

/// <summary>The replicated state of a member at one index.</summary>
/// <remarks>
/// Reflection keeps the internals of the core hidden from this project, whose leader services override what an application overrides.
/// </remarks>
internal sealed class AppliedState
{
    private static readonly PropertyInfo StateOfFeed = typeof(ClusterFeed).GetProperty("State")!;

    private static readonly MethodInfo Encode =
        StateOfFeed.PropertyType.Assembly.GetType("Failover.Serialization.CoreCodec")!.GetMethod("Encode", [StateOfFeed.PropertyType])!;

    private readonly object _state;

    public AppliedState(ClusterFeed feed) => _state = StateOfFeed.GetValue(feed)!;

    public long Index => Read<long>(_state, "Index");

    /// <summary>Identifies the history; null before its first entry.</summary>
    public string? Origin => Read<string?>(_state, "Origin");

    public bool IsRecovered => Read<long>(_state, "LowestTerm") > 0;

    /// <summary>The voters, or null while they are still the configured ones.</summary>
    public IReadOnlyCollection<string>? Voters =>
        Read<object?>(_state, "Voters") is { } voters ? Read<IReadOnlyCollection<string>>(voters, "Names") : null;

    /// <summary>The whole state, as a snapshot stores it.</summary>
    public string Json => field ??= Encoding.UTF8.GetString((byte[])Encode.Invoke(null, [_state])!);

    public bool IsSameObjectAs(AppliedState? other) => ReferenceEquals(_state, other?._state);

    private static T Read<T>(object owner, string property) => (T)owner.GetType().GetProperty(property)!.GetValue(owner)!;
}
