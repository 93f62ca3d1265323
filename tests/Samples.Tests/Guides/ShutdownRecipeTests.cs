using Failover;
using Microsoft.Extensions.DependencyInjection;
using Samples.Tests.Docs;
using FakeElection = Failover.Testing.FakeElection;

namespace Samples.Tests.Guides;

/// <summary>The examples of <c>docs/guides/leader-services.md</c> for work that cancellation alone does not stop.</summary>
public sealed class ShutdownRecipeTests
{
    private const string Page = "docs/guides/leader-services.md";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [LongFact]
    public async Task A_shutdown_waits_for_a_batch_of_five_minutes_and_then_hands_over()
    {
        var page = new DocsPage(Page, edit: code => code.Replace(
            "StopTimeout = stopTimeout)",
            $"StopTimeout = stopTimeout).AddLeaderService<{typeof(ShutdownRecipeTests)}.{nameof(Import)}>(\"import\")",
            StringComparison.Ordinal));
        var batch = new Batch();
        await using var cluster = new RecipeCluster(page.LoadApplication("var stopTimeout"), services => services.AddSingleton(batch));
        await cluster.StartAsync();
        await cluster.HandOverAsync();
        await batch.Started.Task.SoonAsync();

        var stopping = cluster.Leader.Application.StopAsync(Token);
        var successor = cluster.Standby.Election.WaitForLeadershipAsync(Token);
        var fiveMinutes = Task.Delay(TimeSpan.FromMinutes(5), TimeProvider.System, Token);
        var first = await Task.WhenAny(stopping, successor, fiveMinutes);
        batch.Finished.SetResult();

        Assert.Same(fiveMinutes, first);
        await stopping.SoonAsync();
        Assert.Equal(3, (await successor.SoonAsync()).Term);
        Assert.Empty(cluster.Errors);
    }

    [Fact]
    public async Task The_end_of_the_term_kills_the_child_process_and_its_descendants()
    {
        Requires.Linux("flock");
        using var folder = new TempDirectory();
        var election = new FakeElection("export");
        election.Grant();

        // The descendants of flock inherit its lock, so the file stays locked until all of them have exited.
        var running = election.RunAsync(CreateExporter($"cd '{folder}'; flock lock sh -c ': > started; exec sleep 120'"));
        await Eventually.TrueAsync(() => File.Exists(folder.PathOf("started")));
        Assert.True(IsLocked(folder.PathOf("lock")));

        election.Revoke();

        await running.SoonAsync();
        await Eventually.TrueAsync(() => !IsLocked(folder.PathOf("lock")));
    }

    [Fact]
    public async Task The_kernel_kills_the_child_process_if_its_parent_dies()
    {
        Requires.Linux("setpriv");
        using var folder = new TempDirectory();
        var election = new FakeElection("export");
        election.Grant();

        await election.RunAsync(CreateExporter($"exec setpriv --dump >'{folder.PathOf("dump")}'")).SoonAsync();

        Assert.Contains("Parent death signal: KILL", await File.ReadAllLinesAsync(folder.PathOf("dump"), Token));
    }

    [Fact]
    public async Task Only_a_child_process_that_fails_is_a_service_failure()
    {
        Requires.Unix("a POSIX shell");
        var election = new FakeElection("export");
        election.Grant();

        await election.RunAsync(CreateExporter("exit 0")).SoonAsync();
        var error = await Assert.ThrowsAsync<InvalidOperationException>(election.RunAsync(CreateExporter("exit 3")).SoonAsync);

        Assert.Equal("The export exited with code 3.", error.Message);
    }

    private static LeaderService CreateExporter(string script)
    {
        var command = $"\"sh\", [\"-c\", \"{script}\"]";
        var page = new DocsPage(Page, edit: code => code.Replace("\"export-orders\"", command, StringComparison.Ordinal));
        return (LeaderService)Activator.CreateInstance(page.Load("Exporter"))!;
    }

    private static bool IsLocked(string path)
    {
        try
        {
            File.Open(path, FileMode.Open, FileAccess.Read, FileShare.None).Dispose();
            return false;
        }
        catch (IOException)
        {
            return true;
        }
    }

    public sealed class Batch
    {
        public TaskCompletionSource Started { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource Finished { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }

    /// <summary>Runs the batch in term 2, which the non-voting member leads, and ignores cancellation.</summary>
    public sealed class Import(Batch batch) : LeaderService
    {
        protected override async Task ExecuteAsync(Leadership leadership, CancellationToken lost)
        {
            if (leadership.Term == 2)
            {
                batch.Started.SetResult();
                await batch.Finished.Task;
            }
        }
    }
}
