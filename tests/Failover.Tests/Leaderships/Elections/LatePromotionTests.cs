using Failover.Driver;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Failover.Tests.Leaderships.Elections;

/// <summary>An overloaded member can apply many promotions after its lease has ended. Each begins and ends at once.</summary>
public sealed class LatePromotionTests
{
    private const int Held = 5;
    private const int Late = 495;

    [Fact]
    public async Task Promotions_after_the_end_of_the_lease_are_summarized_in_order()
    {
        await using var harness = Harness.Create(failover => failover.AddElectionGroup("tenant"));
        var changes = harness.Services.GetRequiredService<DriverContext>().Changes;
        var lease = harness.Grant();
        Promote(first: 0, Held);
        await Eventually.TrueAsync(() =>
        {
            changes.Flush();
            return harness.Logs.Of(1000).Count() == Held;
        });
        harness.Logs.Clear();

        lease.End("the lease expired");
        Promote(first: Held, Late);

        // This delivers the queued events, and then writes the batch.
        await harness.Registry.CompleteAsync(TestContext.Current.CancellationToken);

        var logged = harness.Logs.Collector.GetSnapshot().Where(record => record.Level > LogLevel.Debug);
        Assert.Collection(
            logged.Select(record => $"{record.Id.Id} {record.Message}"),
            line => Assert.StartsWith($"1023 This member no longer leads {Held} elections", line, StringComparison.Ordinal),
            line => Assert.StartsWith($"1022 This member became the leader of {Late} elections", line, StringComparison.Ordinal),
            line => Assert.Matches($"^1023 This member no longer leads {Late} elections .* lease had already ended", line));

        void Promote(int first, int count)
        {
            foreach (var number in Enumerable.Range(first, count))
            {
                harness.Registry.Add(new ElectionKey("tenant", $"t{number}")).OnLeadershipBegan(term: 1, lease);
            }
        }
    }
}
