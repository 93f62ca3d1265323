using Samples.Tests.Docs;

namespace Samples.Tests.Poller;

/// <summary>The assigner. An item is completed only by the replica to which it is assigned.</summary>
internal sealed class AssignerWorkload : Workload
{
    private const string Adapter =
        """
        sealed class Adapter(Func<string[], Leadership, CancellationToken, Task> assign) : IAssignments
        {
            public Task DistributeAsync(string[] workers, Leadership leadership, CancellationToken lost) =>
                assign(workers, leadership, lost);
        }
        """;

    private static readonly byte[] Compiled =
        new DocsPage("docs/guides/leadership-events.md", edit: code => code + Adapter).CompileApplication("class Assigner");

    public override string Service => "Assigner";

    public override byte[] Guide => Compiled;

    public override IReadOnlyList<string> Elections => ["assigner"];
}
