using Failover;
using Failover.HostChild;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

if (args is ["echo"])
{
    return await EchoHost.RunAsync();
}

if (args is ["warm-up"])
{
    return await WarmUpRun.RunAsync();
}

if (args is ["worker", .. var rest])
{
    return await Worker.RunAsync(rest);
}

if (args is ["burst", .. var settings])
{
    return await BurstHost.RunAsync(settings);
}

if (args is ["limited", .. var arguments])
{
    return await LimitedHost.RunAsync(arguments);
}

if (args is ["starving", .. var options])
{
    return await StarvingHost.RunAsync(options);
}

// A small application for the tests to signal and to starve. Its arguments are settings, such as --Failover:DataDirectory=PATH.
// With --Tenants=COUNT it runs one election per tenant instead.
var builder = Host.CreateApplicationBuilder(args);
var failover = builder.Services.AddFailover(builder.Configuration);
if (builder.Configuration["Tenants"] is null)
{
    failover.AddElection("jobs", election => election.StuckServiceAction = StuckServiceAction.TerminateProcess)
        .AddLeaderService<StuckService>("jobs");
}
else
{
    failover.AddElectionGroup(TenantFollower.Group).AddLeaderService<TenantService>(TenantFollower.Group);
    builder.Services.AddHostedService<TenantFollower>();
}

await builder.Build().RunAsync();
return Environment.ExitCode;
