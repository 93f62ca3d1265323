const string WebProject = "../Web/Web.csproj";

var builder = DistributedApplication.CreateBuilder(args);

// The application's replicas. One of them is the leader and does the work.
var web = builder.AddDotnetProject("web", WebProject)
    .WithReplicas(5)
    .WithEnvironment("Failover__Member", "{{ .Name }}"); // Aspire's name for the replica.

// Three witnesses: voters that never lead. Each keeps a log on disk.
var voters = ((string[])["n1", "n2", "n3"]).Select(name => builder
    .AddDotnetProject(name, WebProject, options => options.ExcludeLaunchProfile = true)
    .WithHttpEndpoint()
    .WithEndpoint(name: "cluster", isProxied: false)
    .WithEnvironment("Failover__Member", name)
    .WithEnvironment("Failover__Witness", "true")).ToArray();

// Give every process the addresses of the voters.
foreach (var voter in voters)
{
    var name = voter.Resource.Name;
    var address = voter.GetEndpoint("cluster").Property(EndpointProperty.HostAndPort);
    web.WithEnvironment($"Failover__Join__{name}", address);
    foreach (var member in voters)
    {
        member.WithEnvironment($"Failover__Members__{name}", address);
    }
}

builder.Build().Run();
