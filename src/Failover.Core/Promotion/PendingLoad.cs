namespace Failover.Promotion;

/// <summary>The leaderships that each member gets if overlapping calls of custom policies promote their best candidates.</summary>
internal sealed class PendingLoad
{
    private readonly Dictionary<(string Member, string? Set), int> _counts = [];

    /// <summary>How many of the calls have led to a promotion.</summary>
    public int Promotions { get; set; }

    /// <summary>Returns the member's load in a partition set, or without a set its total.</summary>
    public int Of(string member, string? set = null) => _counts.GetValueOrDefault((member, set));

    public void Add(string member, string? set, int count)
    {
        _counts[(member, null)] = Of(member) + count;
        if (set is not null)
        {
            _counts[(member, set)] = Of(member, set) + count;
        }
    }
}
