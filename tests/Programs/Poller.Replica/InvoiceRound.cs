using Failover;

namespace Poller.Replica;

/// <summary>The work that the guide leaves to its reader. It sends each due invoice, saves that in the fence, and reports it.</summary>
internal sealed class InvoiceRound(ItemStore items, HttpClient mail, string member, string lockFile)
{
    public async Task RunAsync(Leadership leadership, CancellationToken lost)
    {
        await using var exclusive = DetectOverlap();
        foreach (var id in await items.ListDueAsync(lost))
        {
            await SendAsync(id, lost);
            await items.CompleteAsync(id, leadership, lost);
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

    private static void BlockForever()
    {
        using var never = new ManualResetEventSlim();
        never.Wait();
    }
}
