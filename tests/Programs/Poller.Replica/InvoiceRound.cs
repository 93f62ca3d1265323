using Failover;
using Failover.Fencing;
using Npgsql;

namespace Poller.Replica;

/// <summary>The work that the guide leaves to its reader. It sends each due invoice, saves that in the fence, and reports it.</summary>
internal sealed class InvoiceRound(NpgsqlDataSource database, HttpClient mail, string member, string lockFile)
{
    public async Task RunAsync(Leadership leadership, CancellationToken lost)
    {
        await using var exclusive = DetectOverlap();
        foreach (var id in await ReadDueAsync(lost))
        {
            await SendAsync(id, lost);
            await SaveAsync(id, leadership, lost);
            leadership.ReportProgress();
            Console.WriteLine($"Saved invoice {id}.");
        }

        Console.WriteLine("Completed a round.");
    }

    /// <summary>The operating system holds this lock until the round or its process ends, which is independent of Failover.</summary>
    private FileStream DetectOverlap()
    {
        try
        {
            return File.Open(lockFile, FileMode.OpenOrCreate, FileAccess.Write, FileShare.None);
        }
        catch (IOException)
        {
            Console.WriteLine("Two rounds overlap.");
            throw;
        }
    }

    private async Task<int[]> ReadDueAsync(CancellationToken lost)
    {
        await using var query = database.CreateCommand("SELECT ARRAY(SELECT id FROM invoice WHERE sent_by IS NULL OR repeats ORDER BY id)");
        return (int[])(await query.ExecuteScalarAsync(lost))!;
    }

    private async Task SendAsync(int id, CancellationToken lost)
    {
        using var response = await mail.PostAsync($"/{member}/{id}", content: null, lost);
        switch (await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync(lost))
        {
            case "Reject":
                throw new InvalidDataException($"Invoice {id} has no address.");
            case "Deadlock":
                BlockForever();
                break;
        }
    }

    private async Task SaveAsync(int id, Leadership leadership, CancellationToken lost)
    {
        await using var connection = await database.OpenConnectionAsync(lost);
        await using var transaction = await connection.BeginTransactionAsync(lost);
        await SqlFence.EnterAsync(transaction, leadership, lost);
        await using var update = new NpgsqlCommand("UPDATE invoice SET sent_by = @member WHERE id = @id", connection, transaction);
        update.Parameters.AddWithValue("member", member);
        update.Parameters.AddWithValue("id", id);
        await update.ExecuteNonQueryAsync(lost);
        await transaction.CommitAsync(CancellationToken.None);
    }

    private static void BlockForever()
    {
        using var never = new ManualResetEventSlim();
        never.Wait();
    }
}
