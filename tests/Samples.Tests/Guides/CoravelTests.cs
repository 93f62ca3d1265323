using Coravel.Scheduling.Schedule;
using Coravel.Scheduling.Schedule.Interfaces;
using Samples.Tests.Docs;

namespace Samples.Tests.Guides;

/// <summary>The recipe for Coravel in <c>docs/guides/hosted-services.md</c>.</summary>
public sealed class CoravelTests
{
    [Fact]
    public async Task Only_the_leader_runs_the_job_also_when_it_leads_again()
    {
        await using var cluster = new RecipeCluster(new DocsPage("docs/guides/hosted-services.md").LoadApplication("AddScheduler("));

        await cluster.RunTermsAsync(async (leader, standby, _) =>
        {
            var earlier = leader.Logged("Polling").Length;
            await Eventually.TrueAsync(() => leader.Logged("Polling").Length > earlier, () => $"{leader.Name} did not run the job");

            // An explicit tick shows that the standby skips the job, without waiting for its timer.
            earlier = standby.Logged("Polling").Length;
            await ((Scheduler)standby.Get<IScheduler>()).RunAtAsync(TimeProvider.System.GetUtcNow().UtcDateTime);
            Assert.Equal(earlier, standby.Logged("Polling").Length);
        });
    }
}
