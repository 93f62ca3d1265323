using Microsoft.EntityFrameworkCore;

namespace Outbox;

public sealed class Shop(DbContextOptions<Shop> options) : DbContext(options)
{
    public DbSet<Order> Orders => Set<Order>();

    public DbSet<OutboxMessage> Messages => Set<OutboxMessage>();

    public DbSet<Shipment> Shipments => Set<Shipment>();

    /// <summary>Creates the missing tables. Unlike <c>EnsureCreated</c>, this is safe if several replicas start at once.</summary>
    public Task CreateTablesAsync() => Database.CreateExecutionStrategy().ExecuteAsync(async () =>
    {
        await using var transaction = await Database.BeginTransactionAsync();
        if (Database.IsNpgsql())
        {
            // This transaction is not fenced, so only a timeout releases its locks if the process freezes.
            await Database.ExecuteSqlRawAsync("SET LOCAL idle_in_transaction_session_timeout = '5s'");

            // SQLite needs no such lock, because its transaction locks the whole file.
            await Database.ExecuteSqlRawAsync("SELECT pg_advisory_xact_lock(hashtext('Outbox.CreateTables'))");
        }

        await Database.ExecuteSqlRawAsync(Database.GenerateCreateScript()
            .Replace("CREATE TABLE ", "CREATE TABLE IF NOT EXISTS ", StringComparison.Ordinal)
            .Replace("CREATE INDEX ", "CREATE INDEX IF NOT EXISTS ", StringComparison.Ordinal));
        await transaction.CommitAsync();
    });

    protected override void OnModelCreating(ModelBuilder modelBuilder)
    {
        modelBuilder.Entity<Shipment>().HasKey(shipment => shipment.MessageId);
        modelBuilder.Entity<Shipment>().HasIndex(shipment => shipment.OrderId);
        modelBuilder.MapFence(schema: null); // With HasDefaultSchema, pass the connection's schema, such as "public".
    }
}
