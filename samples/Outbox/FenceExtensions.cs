using System.Data;
using Failover;
using Failover.Fencing;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Storage;

namespace Outbox;

public static class FenceExtensions
{
    public static void MapFence(this ModelBuilder model, string? schema) => model.Entity("fence", fence =>
    {
        fence.ToTable("fence", schema);
        fence.Property<string>("election").HasMaxLength(100).IsUnicode(false);
        fence.Property<long>("term");
        fence.HasKey("election");
    });

    /// <summary>Runs the work and saves its changes in one transaction, which the database rejects if it has seen a later term.</summary>
    public static Task InFenceAsync(this DbContext db, Leadership leadership, Func<Task> work, CancellationToken lost) =>
        db.Database.CreateExecutionStrategy().ExecuteAsync(async token =>
        {
            db.ChangeTracker.Clear(); // A retry must not save the changes of the failed attempt.
            await using var transaction = await db.Database.BeginTransactionAsync(token);
            await SqlFence.EnterAsync(transaction.GetDbTransaction(), leadership, token);
            var connection = db.Database.GetDbConnection();
            connection.StateChange += PreventReopening;
            try
            {
                await work();
                await db.SaveChangesAsync(token);
            }
            finally
            {
                connection.StateChange -= PreventReopening;
            }

            await transaction.CommitAsync(CancellationToken.None);
        }, lost);

    // EF Core would replace a lost connection, and run the next statements outside the fence. On a closed connection, they fail.
    // Do not throw here, because Npgsql would then return the connection to its pool twice.
    private static void PreventReopening(object connection, StateChangeEventArgs change)
    {
        if (change.CurrentState == ConnectionState.Open)
        {
            ((IDbConnection)connection).Close();
        }
    }
}
