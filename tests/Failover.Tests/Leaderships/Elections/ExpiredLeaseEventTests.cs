namespace Failover.Tests.Leaderships.Elections;

/// <summary>The vacancy that a leader publishes when its lease expires before the log records that.</summary>
public sealed class ExpiredLeaseEventTests : IAsyncDisposable
{
    private static readonly ElectionSnapshot Committed =
        Harness.Snapshot(1, null) with { Cause = VacancyCause.LeaseExpired, Since = DateTimeOffset.UnixEpoch };

    private readonly Harness _harness = Harness.Create(builder => builder.AddLeadershipHandler<RecordingHandler>(Harness.Election));

    public ValueTask DisposeAsync() => _harness.DisposeAsync();

    [Fact]
    public async Task A_committed_vacancy_with_the_same_cause_only_replaces_the_current_state()
    {
        await LeadAndExpireAsync();

        _harness.Orders.OnChanged(Committed);

        Assert.Equal(Committed, _harness.Orders.Current);
        await AssertEventsAsync();
    }

    [Fact]
    public async Task A_committed_vacancy_with_another_cause_is_delivered()
    {
        await LeadAndExpireAsync();

        _harness.Orders.OnChanged(Committed with { Cause = VacancyCause.SessionReplaced });

        await AssertEventsAsync("changed 1 -");
    }

    [Fact]
    public async Task The_vacancy_of_a_later_term_is_delivered()
    {
        await LeadAndExpireAsync();

        _harness.Orders.OnChanged(Committed with { Term = 2 });

        await AssertEventsAsync("changed 2 -");
    }

    [Fact]
    public async Task An_equal_vacancy_of_a_new_history_is_delivered()
    {
        await LeadAndExpireAsync();

        _harness.Orders.OnHistoryEnded();
        _harness.Orders.OnChanged(Committed);

        await AssertEventsAsync("changed 1 -");
    }

    [Theory]
    [InlineData("n2", 1)]
    [InlineData("n1", 0)]
    public async Task The_expiry_of_a_session_that_does_not_lead_changes_nothing(string leader, long incarnation)
    {
        _harness.Orders.OnChanged(Harness.Snapshot(1, leader, isSelf: leader == "n1"));

        _harness.Orders.OnLeaseExpired(incarnation);

        await AssertEventsAsync($"changed 1 {leader}");
    }

    private async Task LeadAndExpireAsync()
    {
        _harness.Elect(term: 1);

        // The driver may report an expiry twice.
        _harness.Orders.OnLeaseExpired(incarnation: 1);
        _harness.Orders.OnLeaseExpired(incarnation: 1);

        Assert.True(_harness.Orders.Current is { Term: 1, IsVacant: true, IsSelf: false, Cause: VacancyCause.LeaseExpired });
        foreach (var expected in new[] { "changed 1 n1", "elected 1", "revoked 1", "changed 1 -" })
        {
            Assert.Equal(expected, await _harness.Handler.NextAsync());
        }
    }

    /// <summary>A final change proves that no other event was queued.</summary>
    private async Task AssertEventsAsync(params string[] events)
    {
        _harness.Orders.OnChanged(Harness.Snapshot(9, "n3"));
        foreach (var expected in events.Append("changed 9 n3"))
        {
            Assert.Equal(expected, await _harness.Handler.NextAsync());
        }
    }
}
