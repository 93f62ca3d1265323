using Failover;
using Failover.HostChild;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

if (args is ["echo"])
{
    return await EchoHost.RunAsync();
}

if (args is ["worker", .. var rest])
{
    return await Worker.RunAsync(rest);
}

// A small application for the tests to signal and to starve. Its arguments are settings, such as --Failover:DataDirectory=PATH.
var builder = Host.CreateApplicationBuilder(args);
builder.Services.AddFailover(builder.Configuration)
    .AddElection("jobs", election => election.StuckServiceAction = StuckServiceAction.TerminateProcess)
    .AddLeaderService<StuckService>("jobs");
await builder.Build().RunAsync();
return Environment.ExitCode;
