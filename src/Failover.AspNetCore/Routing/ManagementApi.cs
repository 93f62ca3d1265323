using Failover.AspNetCore.Access;
using Failover.Shared;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace Failover.AspNetCore.Routing;

/// <summary>The dependencies that the endpoints share. Each call to <c>MapFailover</c> creates one instance.</summary>
internal sealed class ManagementApi
{
    private readonly IServiceProvider _services;

    public ManagementApi(IServiceProvider services)
    {
        _services = services;
        Options = services.GetRequiredService<IOptions<FailoverHttpOptions>>().Value;
        FailoverHttpOptionsRules.Check(Options);
        Authorizer = new RequestAuthorizer(Options, ElectionNames);

        // Not the application's clock: a test's fake one would never refill the buckets.
        Limits = new RateLimits(Options, TimeProvider.System);
        Clock = services.GetService<TimeProvider>() ?? TimeProvider.System;
        Stopping = services.GetService<IHostApplicationLifetime>()?.ApplicationStopping ?? CancellationToken.None;
        Logger = new GuardedLogger(services.GetService<ILoggerFactory>() ?? NullLoggerFactory.Instance, "Failover.AspNetCore");
    }

    public FailoverHttpOptions Options { get; }

    /// <summary>Authorizes requests.</summary>
    public RequestAuthorizer Authorizer { get; }

    /// <summary>The per-caller rate limits.</summary>
    public RateLimits Limits { get; }

    /// <summary>The application's clock.</summary>
    public TimeProvider Clock { get; }

    /// <summary>Cancelled when the host stops.</summary>
    public CancellationToken Stopping { get; }

    public ILogger Logger { get; }

    /// <summary>The cluster's management operations.</summary>
    public IFailoverOperations Operations => _services.GetRequiredService<IFailoverOperations>();

    /// <summary>Returns a view of the cluster, filtered for a caller.</summary>
    public ClusterView ViewFor(Caller caller) => new(Operations, caller.Elections, caller.Actor);

    /// <summary>The elections of this host.</summary>
    public ILeaderElectionFactory Elections => _services.GetRequiredService<ILeaderElectionFactory>();

    /// <summary>Returns an election of this host by name.</summary>
    public ILeaderElection Election(string name) => _services.GetElection(name);

    /// <summary>The election in the path comes first, so that authorizing a request for it does not read all the others.</summary>
    private IEnumerable<string> ElectionNames(HttpContext context)
    {
        if (context.GetRouteValue(RequestValues.Name) is string name && Operations.FindElection(name) is not null)
        {
            yield return name;
        }

        foreach (var election in Operations.Status.Elections)
        {
            yield return election.Name;
        }
    }
}
