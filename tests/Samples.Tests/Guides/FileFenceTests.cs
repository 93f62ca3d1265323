using System.Diagnostics;
using Failover;
using Failover.Fencing;
using Failover.Testing;
using Samples.Tests.Docs;

namespace Samples.Tests.Guides;

/// <summary>A folder admits one writer at a time, and refuses a leader that was replaced.</summary>
public sealed class FileFenceTests : IDisposable
{
    private const string LocksAreOff = "DOTNET_SYSTEM_IO_DISABLEFILELOCKING";

    private readonly TempDirectory _folder = new();

    private static CancellationToken Cancelled => TestContext.Current.CancellationToken;

    private string Fence => _folder.PathOf("prices.fence");

    [Fact]
    public async Task It_admits_one_writer_at_a_time_and_refuses_lower_terms()
    {
        var first = await FileFence.EnterAsync(Fence, 9, Cancelled);
        var second = FileFence.EnterAsync(Fence, 10, Cancelled);
        Assert.False(second.IsCompleted);
        first.Dispose();
        (await second).Dispose();

        var refusal = await Assert.ThrowsAsync<StaleTermException>(() => FileFence.EnterAsync(Fence, 9, Cancelled));
        Assert.Equal(10, refusal.HighestTerm);
        (await FileFence.EnterAsync(Fence, 10, Cancelled)).Dispose();
    }

    [Fact]
    public async Task A_leader_that_is_replaced_while_it_waits_is_told_so()
    {
        var election = new FakeElection("prices");
        var leadership = election.Grant();
        using (await FileFence.EnterAsync(Fence, leadership, Cancelled))
        {
            var waiting = FileFence.EnterAsync(Fence, leadership, Cancelled);
            election.ElectOther("n2");
            await Assert.ThrowsAsync<LeadershipLostException>(() => waiting);
        }

        Assert.Equal(1, long.Parse(await File.ReadAllTextAsync(Fence, Cancelled), System.Globalization.CultureInfo.InvariantCulture));
    }

    [Fact]
    public async Task A_file_that_is_no_fence_is_left_alone()
    {
        await File.WriteAllTextAsync(Fence, "19.99", Cancelled);

        var error = await Assert.ThrowsAsync<InvalidDataException>(() => FileFence.EnterAsync(Fence, 1, Cancelled));

        Assert.Contains(Fence, error.Message, StringComparison.Ordinal);
        Assert.Equal("19.99", await File.ReadAllTextAsync(Fence, Cancelled));
    }

    /// <summary>.NET reads the variable once, so this test runs itself again in a process of its own.</summary>
    [Fact]
    public async Task Nobody_is_admitted_where_locks_have_no_effect()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows always locks.");
        if (Environment.GetEnvironmentVariable(LocksAreOff) == "1")
        {
            var refusal = await Assert.ThrowsAsync<IOException>(() => FileFence.EnterAsync(Fence, 1, Cancelled));
            Assert.Contains($"{LocksAreOff} turns locks off: remove it", refusal.Message, StringComparison.Ordinal);
            return;
        }

        string[] arguments = ["exec", typeof(FileFenceTests).Assembly.Location, "-method", $"*.{nameof(Nobody_is_admitted_where_locks_have_no_effect)}"];
        var start = new ProcessStartInfo("dotnet", arguments) { RedirectStandardOutput = true };
        start.Environment[LocksAreOff] = "1";
        using var itself = Process.Start(start)!;
        var output = await itself.StandardOutput.ReadToEndAsync(Cancelled);
        await itself.WaitForExitAsync(Cancelled);
        Assert.True(itself.ExitCode == 0, output);
        Assert.Contains("Total: 1,", output, StringComparison.Ordinal);
    }

    /// <summary>What the guide advises for network volumes, where a lock may end while its holder still writes.</summary>
    [Fact]
    public async Task Files_with_the_term_in_their_name_need_no_lock()
    {
        dynamic list = Activator.CreateInstance(new DocsPage("docs/guides/fencing.md").Load("SharedPriceList"), _folder.FullName)!;
        var election = new FakeElection("prices");
        var first = election.Grant();
        var second = election.Grant();

        await (Task)list.WriteAsync("new", second, Cancelled);
        await (Task)list.WriteAsync("late", first, Cancelled);

        Assert.Equal("new", await File.ReadAllTextAsync((string)list.FindNewest(), Cancelled));
    }

    public void Dispose() => _folder.Dispose();
}
