using System.Transactions;
using Failover.Testing;
using Microsoft.EntityFrameworkCore;

namespace Samples.Tests.Guides;

/// <summary>What <c>docs/guides/fencing.md</c> states about ambient transactions, on PostgreSQL.</summary>
public sealed class FenceTransactionTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_recipe_throws_in_a_TransactionScope_and_commits_independently_if_the_scope_is_suppressed(bool usesEntityFramework)
    {
        await using var database = await PostgresDatabase.CreateAsync();
        await database.ExecuteAsync($"{PostgresDatabase.CreateFence}; CREATE TABLE price AS SELECT 100::BIGINT AS cents");
        var leadership = new FakeElection("prices").Grant();

        using (new TransactionScope(TransactionScopeAsyncFlowOption.Enabled))
        {
            await Assert.ThrowsAsync<InvalidOperationException>(RaisePricesAsync);
            using (new TransactionScope(TransactionScopeOption.Suppress, TransactionScopeAsyncFlowOption.Enabled))
            {
                await RaisePricesAsync();
            }
        }

        Assert.Equal(101, await database.ReadNumberAsync("SELECT cents FROM price"));

        async Task RaisePricesAsync()
        {
            if (usesEntityFramework)
            {
                await using var db = new DbContext(new DbContextOptionsBuilder().UseNpgsql(database.ConnectionString).Options);
                await FenceRecipe.InFenceAsync(
                    db, leadership, () => db.Database.ExecuteSqlRawAsync("UPDATE price SET cents = cents + 1", Token), Token);
            }
            else
            {
                var prices = Activator.CreateInstance(FenceRecipe.Page.Load("Prices"), database.Source)!;
                await (Task)prices.GetType().GetMethod("RaiseAsync")!.Invoke(prices, [leadership, Token])!;
            }
        }
    }
}
