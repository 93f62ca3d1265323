namespace Failover.Diagnostics;

/// <summary>The logger categories. Applications filter on them, so they keep their values when a type is moved or renamed.</summary>
internal static class LogCategories
{
    public const string AlertService = "Failover.Hosting.Alerts.AlertService";
    public const string AuditPump = "Failover.Hosting.Audit.AuditPump";
    public const string CertificateStore = "Failover.Transport.CertificateStore";
    public const string ClusterPort = "Failover.Transport.ClusterPort";
    public const string DiskWatch = "Failover.Consensus.DiskWatch";
    public const string ElectionGroups = "Failover.Hosting.ElectionGroups";
    public const string ElectionRegistry = "Failover.Hosting.ElectionRegistry";
    public const string EpochRegistry = "Failover.Consensus.MarkBook";
    public const string FailoverHostedService = "Failover.Hosting.FailoverHostedService";
    public const string HandlerPump = "Failover.Hosting.HandlerPump";
    public const string HealthReporter = "Failover.Hosting.HealthReporter";
    public const string HostStart = "Failover.Hosting.HostStart";
    public const string LeaderElection = "Failover.Hosting.LeaderElection";
    public const string LeaderServiceRunner = "Failover.Hosting.LeaderServiceRunner";
    public const string LeadershipReporter = "Failover.Hosting.LeadershipReporter";
    public const string LeaseWatchdog = "Failover.Hosting.LeaseWatchdog";
    public const string MemberDriver = "Failover.Hosting.Driver.MemberDriver";
    public const string MemberRuntime = "Failover.Hosting.MemberRuntime";
    public const string NonVoterLog = "Failover.Hosting.Following.FollowedLog";
    public const string ProcessTerminator = "Failover.Hosting.ProcessTerminator";
    public const string PromotionPolicyInvoker = "Failover.Hosting.Operations.PromotionPolicyInvoker";
    public const string RaftLog = "Failover.Consensus.RaftLog";
    public const string ReconfigurableLog = "Failover.Hosting.Voting.MemberLog";
    public const string RegistrationCheck = "Failover.Hosting.RegistrationCheck";
    public const string ShutdownSequence = "Failover.Hosting.ShutdownSequence";
    public const string WarmUpService = "Failover.Hosting.WarmUpService";
}
