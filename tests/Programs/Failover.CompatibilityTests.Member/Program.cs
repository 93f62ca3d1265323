using System.Reflection;
using Failover.CompatibilityTests.Member;
using Failover.Operations;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

// A snapshot after so few entries that each release opens those that the other wrote. No setting of users: every release has it for its tests.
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
if (builder.Configuration["ExtraElection"] is { } extra)
{
    failover.AddElection(extra);
}

builder.Services.AddHostedService<Desk>();
await builder.Build().RunAsync();
