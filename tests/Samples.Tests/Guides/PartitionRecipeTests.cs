using Failover;
using Microsoft.Extensions.DependencyInjection;
using Samples.Tests.Docs;

namespace Samples.Tests.Guides;

/// <summary>The examples of <c>docs/guides/partitions.md</c>, in an existing application.</summary>
public sealed class PartitionRecipeTests
{
    [Fact]
    public async Task Every_partition_is_processed_and_a_key_has_an_owner()
    {
        var page = new DocsPage("docs/guides/partitions.md");
        await using var cluster = new RecipeCluster(ExistingApplication.With(page.LoadApplication("AddPartitionSet")));
        var member = await cluster.StartVoterAsync();
        dynamic router = ActivatorUtilities.CreateInstance(member.Application.Services, page.Load("OrderRouter"));

        await Eventually.TrueAsync(() => member.Logged("Processing partition").Distinct().Count() == 16);

        await Eventually.TrueAsync(() => router.FindOwner("carol") is LeaderInfo { Member: "a" });
        await ExistingApplication.AssertUnchangedAsync(member);
    }
}
