using System.Collections.Concurrent;
using System.Text.Json;
using Failover.AspNetCore;
using Failover.Cli;
using Failover.Cli.Output;
using Failover.IntegrationTests.Promises.Checks;
using Failover.IntegrationTests.Randomized;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Failover.IntegrationTests.Promises;

/// <summary>A local web server that receives the notifications, and serves one member's management API to the CLI.</summary>
internal sealed class OperatorConsole : IAsyncDisposable
{
    private readonly WebApplication _server;
    private readonly ConcurrentQueue<Notification> _notifications = new();
    private volatile IFailoverOperations? _queried;

    public OperatorConsole(Journal journal)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Configuration.Sources.Clear();
        builder.Configuration.AddInMemoryCollection();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Services.AddTransient(_ => _queried!);
        builder.Services.AddAuthentication(NameAsToken.Name).AddScheme<AuthenticationSchemeOptions, NameAsToken>(NameAsToken.Name, null);
        builder.Services.AddAuthorizationBuilder()
            .AddPolicy(FailoverPolicies.View, policy => policy.RequireAuthenticatedUser())
            .AddPolicy(FailoverPolicies.Operate, policy => policy.RequireAuthenticatedUser());
        _server = builder.Build();
        _server.MapFailover();
        _server.MapPost("/webhook", async context =>
        {
            var body = await context.Request.ReadFromJsonAsync<JsonElement>(context.RequestAborted);
            _notifications.Enqueue(Notification.Parse(body, TimeProvider.System.GetUtcNow()));
            journal.Log($"webhook {body}");
            if (body.ToString().Contains(SourceFaults.Secret, StringComparison.Ordinal))
            {
                journal.Report("no notification quotes the message of a key source's exception", body.ToString());
            }
        });
    }

    public Uri Webhook => new($"{_server.Urls.Single()}/webhook");

    public IReadOnlyList<Notification> Notifications => [.. _notifications];

    public Task StartAsync() => _server.StartAsync();

    /// <summary>Runs <c>failover status --check</c> against a member, for one workload or for all elections.</summary>
    public async Task<StatusCheckRun> CheckStatusAsync(IFailoverOperations member, Workload? workload)
    {
        string[] selector = workload is null ? [] : ["--name", workload.Name];
        var run = await RunAsync(member, Operators.Names[0], ["status", "--check", .. selector]);
        return new StatusCheckRun(run.ExitCode, run.Output);
    }

    /// <summary>Reads the dashboard's data from a member.</summary>
    public async Task<JsonElement> ReadOverviewAsync(IFailoverOperations member)
    {
        _queried = member;
        using var client = new HttpClient();
        client.DefaultRequestHeaders.Authorization = new(NameAsToken.Name, Operators.Names[0]);
        return JsonElement.Parse(await client.GetStringAsync(new Uri($"{_server.Urls.Single()}/failover/overview")));
    }

    /// <summary>Runs the CLI against a member, as an operator. Only one command may run at a time.</summary>
    public async Task<CliRun> RunAsync(IFailoverOperations member, string actor, string[] arguments)
    {
        _queried = member;
        using var output = new StringWriter();
        var cli = new FailoverCli(new CliHost
        {
            Out = output,
            Error = output,
            In = TextReader.Null,
            IsOutTerminal = false,
            IsErrorTerminal = false,
            IsInTerminal = false,
            Variable = _ => null,
            Clock = TimeProvider.System,
        });
        var exitCode = await cli.RunAsync([.. arguments, "--server", _server.Urls.Single(), "--token", actor]);
        return new CliRun(exitCode, output.ToString());
    }

    public ValueTask DisposeAsync() => _server.DisposeAsync();
}
