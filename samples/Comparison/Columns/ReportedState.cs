using System.Collections.Concurrent;
using System.Text.Json;
using TaskDispatch.Records;

namespace Comparison.Columns;

/// <summary>The state of a cluster as its members report it. One thread updates it, and any thread may read it.</summary>
/// <param name="members">The number of members.</param>
/// <param name="log">Receives an event for each new promotion request.</param>
internal sealed class ReportedState(int members, EventLog log)
{
    private readonly ConcurrentQueue<long> _requestTimes = new();
    private Healthy? _healthy;
    private Latest? _latest;

    /// <summary>The open promotion request, or null.</summary>
    public OpenRequest? Request { get; private set; }

    /// <summary>The most recently closed request, or null.</summary>
    public OpenRequest? LastRequest { get; private set; }

    /// <summary>The members that can be promoted manually after all candidates were rejected, or null in any other state.</summary>
    public IReadOnlyList<string>? ManualCandidates { get; private set; }

    /// <summary>Describes why the cluster is not healthy, or is empty if it is.</summary>
    public string Problem { get; private set; } = "the members are starting";

    /// <summary>The members that respond and have a session.</summary>
    public IReadOnlyList<string> Joined { get; private set; } = [];

    public bool IsHealthy => _healthy is not null;

    /// <summary>How long the cluster has been healthy and unchanged, or zero if it is not healthy.</summary>
    public TimeSpan StableFor =>
        _healthy is { } healthy ? TimeSpan.FromMicroseconds((BootClock.NowNanoseconds - healthy.Since) / 1e3) : TimeSpan.Zero;

    /// <summary>
    /// Whether the leader is also the coordinator. One crash would affect both roles, so the coordinator steps down after ten seconds.
    /// </summary>
    public bool IsLedByCoordinator => _healthy is { State: var state } && state.Leader == state.Coordinator;

    public string? Coordinator => Property(_latest?.Status, "coordinator")?.GetString();

    /// <summary>The current term. During a vacancy, this is the last leader's term.</summary>
    public long Term => Property(ElectionOf(_latest?.Status), "term")?.GetInt64() ?? 0;

    /// <summary>The election's promotion policy, or null before the first response.</summary>
    public JsonElement? Policy => Property(ElectionOf(_latest?.Status), "policy");

    /// <summary>When the members first reported the current vacancy, in nanoseconds, or null while they report a leader.</summary>
    public long? VacantSince => _latest?.VacantSince;

    /// <param name="responses">The members' responses to <c>/failover/status</c>, the most up-to-date first.</param>
    /// <param name="now">The current time, in nanoseconds.</param>
    public void Update(IReadOnlyList<JsonElement> responses, long now)
    {
        var state = HealthyState.Of(responses, members);
        Problem = HealthyState.DescribeProblem(responses, members);
        Joined =
        [
            .. responses.Where(response => Property(response, "hasSession")?.GetBoolean() == true)
                .Select(response => response.GetProperty("member").GetString()!),
        ];
        if (state != _healthy?.State)
        {
            _healthy = state is null ? null : new Healthy(state, now);
        }

        if (responses is not [var status, ..])
        {
            return;
        }

        var election = ElectionOf(status);
        _latest = new Latest(status, Property(election, "leader") is null ? VacantSince ?? now : null);
        ManualCandidates = ManualPromotion.FindCandidates(status);
        var before = Request;

        // A lagging member's response can omit the open request. It must keep its time, which decides whose phone counts.
        Request = Property(election, "request") is { } body ? ToRequest(body, before ?? LastRequest, now) : null;
        if (before is not null && Request?.Number != before.Number)
        {
            LastRequest = before;
        }

        if (Request is { } opened && opened.Number != before?.Number)
        {
            _requestTimes.Enqueue(now);
            log.Add($"Promotion request {opened.Number} is waiting for an operator");
        }
    }

    public bool HadRequest(long from, long until) => _requestTimes.Any(at => at >= from && at < until);

    private static OpenRequest ToRequest(JsonElement body, OpenRequest? before, long now)
    {
        var number = body.GetProperty("number").GetInt64();
        return new OpenRequest(
            number,
            body.GetProperty("revision").GetInt32(),
            Property(Property(body, "candidate"), "member")?.GetString(),
            before?.Number == number ? before.SeenAt : now,
            body);
    }

    private static JsonElement? ElectionOf(JsonElement? status) =>
        Property(status, "elections") is { } elections && elections.GetArrayLength() > 0 ? elections[0] : null;

    private static JsonElement? Property(JsonElement? parent, string name) =>
        parent is { } found && found.TryGetProperty(name, out var value) && value.ValueKind != JsonValueKind.Null ? value : null;

    private sealed record Healthy(HealthyState State, long Since);

    /// <summary>A reference type, so that another thread never reads a partly written value.</summary>
    private sealed record Latest(JsonElement Status, long? VacantSince);
}
