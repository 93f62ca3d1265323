using System.Reflection;
using Failover.CompatibilityTests.Member;
using Failover.Operations;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

// Snapshot frequently, so that each release opens snapshots that the other wrote. This is an internal test setting that every release
// has.
Type.GetType("Failover.Diagnostics.Failpoints, Failover", throwOnError: true)!
    .GetProperty("EntriesPerSnapshot", BindingFlags.Public | BindingFlags.Static)!
    .SetValue(null, 40);

var builder = Host.CreateApplicationBuilder(args);
builder.Logging.SetMinimumLevel(LogLevel.Warning);
var failover = builder.Services.AddFailover(builder.Configuration.GetSection("Failover"))
    .AddElection("orders")
    .AddElection("stock", election => election.Promotion.Policy = PromotionPolicy.OperatorApprovedName)
    .AddLeaderService<Worker>("orders")
    .AddLeaderService<Worker>("stock")
    .AddAuditFile(builder.Configuration["AuditFile"]!);
builder.Services.AddHostedService<CommandReader>();
TenantFile.Register(failover, builder.Configuration["TenantFile"]);
if (builder.Configuration["Workloads"] is not null)
{
    Workloads.Register(failover);
}

await builder.Build().RunAsync();
