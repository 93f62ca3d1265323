using Failover.AspNetCore;
using Failover.Audit;
using Failover.Cli.Serving;
using Failover.Core.Tests.Support;
using Failover.Membership;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Failover.Cli.Tests.Following;

/// <summary>The real management API in front of a <see cref="CoreCluster"/>, whose clock advances by one step for each command.</summary>
internal sealed class ServedCore : OperationsStub, IAsyncDisposable
{
    public static readonly string[] Operators = ["alice", "bob", "carol"];

    private const double StepSeconds = 0.05;

    private readonly Lock _lock = new();
    private readonly WebApplication _app;

    public ServedCore()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Configuration.AddInMemoryCollection(Operators.ToDictionary(name => $"Operators:{name}", string? (name) => TokenOf(name)));
        TokenAuthentication.AddTo(builder.Services, TokenRegistry.Read(builder.Configuration, operatorToken: null));
        builder.Services.AddSingleton<IFailoverOperations>(this);
        builder.Services.Configure<FailoverHttpOptions>(http => http.MaxCommandsPerMinute = http.MaxReadsPerMinute = 1_000_000);
        _app = builder.Build();
        _app.MapFailover();
    }

    public CoreCluster Cluster { get; set; } = new();

    public override ClusterStatus Status
    {
        get
        {
            var state = Cluster.Log.State;
            var elections = ElectionStatusMapping.Elections(state);
            return new ClusterStatus
            {
                ClusterId = "shop",
                Member = CoreCluster.Voter,
                Coordinator = CoreCluster.Voter,
                HasSession = true,
                Index = state.Index,
                Members = [.. state.Members.Values.Select(StatusOf)],
                Elections = elections,
                PartitionSets = PartitionSetStatus.Summarize(elections),
                AuditCount = state.Audit.Count,
                AuditHead = state.Audit.Head,
            };
        }
    }

    public Task StartAsync() => _app.StartAsync(TestContext.Current.CancellationToken);

    /// <summary>Runs the CLI at a terminal, as an operator who confirms every prompt.</summary>
    public async Task<CliRun> RunAsync(string actor, params string[] arguments)
    {
        var tool = new Tool { Answer = "y", Width = 5_000 }
            .With("FAILOVER_SERVERS", _app.Urls.Single())
            .With("FAILOVER_TOKEN", TokenOf(actor));
        var exitCode = await tool.RunAsync(arguments);
        return new CliRun(exitCode, tool.Out.Text + tool.Error.Text);
    }

    public OperatorResult Execute(OperatorCommand command)
    {
        lock (_lock)
        {
            Cluster[CoreCluster.Voter].Submit(command);
            for (var step = 0; step < 200 && !Cluster.Log.State.Results.ContainsKey(command.By.Key); step++)
            {
                Cluster.Run(StepSeconds);
            }

            return Cluster.Log.State.Results[command.By.Key];
        }
    }

    /// <summary>The log has no results of dry runs, so the API's check of the fields before a bulk command always passes.</summary>
    public override Task<OperatorResult> ExecuteAsync(OperatorCommand command, CancellationToken cancellationToken = default) =>
        Task.FromResult(command.DryRun ? new OperatorResult(command.By.Key, OperatorOutcome.Done, "", command.About) : Execute(command));

    public override Task<Explanation?> ExplainAsync(string election, CancellationToken cancellationToken = default)
    {
        lock (_lock)
        {
            Cluster[CoreCluster.Voter].Submit(new SessionMessage.Query("explain", election, Cluster.Log.State.Index));
            Cluster.Run(StepSeconds);
            return Task.FromResult(Cluster.Explanation);
        }
    }

    public override IReadOnlyList<AuditRecord> ReadAudit(long after, int most) => Cluster.Log.State.Audit.After(after, most);

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    private static string TokenOf(string actor) => $"{actor}-0123456789abcdef";

    private static MemberStatus StatusOf(MemberState member) => new()
    {
        Name = member.Name,
        ClusterAddress = $"{member.Name}:7400",
        IsJoined = member.Name != CoreCluster.Voter,
        IsCoordinator = member.Name == CoreCluster.Voter,
        Session = member.Session?.Id,
        Drained = member.Drained,
        Leads = [],
    };
}
