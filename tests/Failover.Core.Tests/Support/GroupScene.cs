namespace Failover.Core.Tests.Support;

/// <summary>A <see cref="CoreCluster"/> in which the non-voting members a and b join and leave the elections of one group.</summary>
internal sealed class GroupScene
{
    public const string Acme = "tenant~acme";

    public GroupScene()
    {
        Start("a");
        Start("b");
        Cluster.Run(4);
    }

    public CoreCluster Cluster { get; } = new();

    /// <summary>The policy with which members join from now on.</summary>
    public PromotionPolicy Policy { get; set; } = PromotionPolicy.Automatic;

    public ClusterState State => Cluster.Log.State;

    public ElectionState Election => State.Elections[Acme];

    public VacancyReport Report => VacancyReport.Of(State, Election)!;

    public static string[] Tenants(int count) => [.. Enumerable.Range(0, count).Select(key => $"tenant~{key}")];

    public void Start(string member) => Cluster.Start(member, settings => settings);

    public void Join(string member, params string[] elections)
    {
        Cluster[member].Join(elections.Select(election => new Registration(election, 0, Policy)));
        Cluster.Run(0.5);
    }

    /// <summary>Joins the elections as part of a list.</summary>
    public void JoinList(string member, params string[] elections)
    {
        Cluster[member].Join(elections.Select(election => new Registration(election, 0, Policy) { IsFromKeyList = true }));
        Cluster.RecordKeyList(member, "tenant", isComplete: false);
        Cluster.Run(0.5);
    }

    public void Leave(string member, params string[] elections)
    {
        Cluster[member].Leave(elections);
        Cluster.Run(0.5);
    }

    /// <summary>Lets the member read an unchanged list once a second.</summary>
    public void Read(string member, int seconds, bool isComplete = true)
    {
        for (var read = 0; read < seconds; read++)
        {
            Cluster.RecordKeyList(member, "tenant", isComplete);
            Cluster.Run(1);
        }
    }

    public void Crash(string member)
    {
        Cluster.Crash(member);
        Cluster.Run(4);
    }
}
