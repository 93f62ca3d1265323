using System.Collections.Concurrent;
using Failover;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Samples.Tests.Docs;

namespace Samples.Tests.Guides;

/// <summary>The examples of <c>docs/guides/leader-services.md</c>.</summary>
public sealed class LeaderServicesTests
{
    private const string Page = "docs/guides/leader-services.md";

    private const string TestInvoices =
        """
        sealed class TestInvoices(Func<Task> round) : IInvoices
        {
            public Task SendDueAsync(Leadership leadership, CancellationToken lost) => round();
        }
        """;

    private const string TestSensor =
        """
        sealed class TestSensor(System.Collections.Concurrent.ConcurrentQueue<long> savedTerms) : ISensor
        {
            public async IAsyncEnumerable<double> ReadAllAsync(CancellationToken lost)
            {
                yield return 21.5;
                await Task.Delay(Timeout.Infinite, lost);
            }

            public async Task SaveAsync(double reading, Leadership leadership, CancellationToken lost) =>
                savedTerms.Enqueue(leadership.Term);
        }
        """;

    private static readonly Func<WebApplicationBuilder, WebApplication> Loop =
        new DocsPage(Page, edit: code => code + TestInvoices).LoadApplication("class InvoiceSender");

    [Fact]
    public async Task The_loop_works_on_the_leader_and_leaves_the_application_unchanged()
    {
        var rounds = 0;
        await using var cluster = new RecipeCluster(
            ExistingApplication.With(Loop), services => AddInvoices(services, () => Task.FromResult(Interlocked.Increment(ref rounds))));
        var member = await cluster.StartVoterAsync();

        await Eventually.TrueAsync(() => rounds > 0);
        Assert.Equal(TimeSpan.FromMinutes(1), member.Get<IOptions<FailoverOptions>>().Value.Elections["invoices"].ProgressTimeout);
        await ExistingApplication.AssertUnchangedAsync(member);
    }

    [Fact]
    public async Task The_loop_retries_a_failed_round_in_the_same_term()
    {
        var rounds = 0;
        await using var cluster = new RecipeCluster(
            Loop, services => AddInvoices(services, () => ++rounds == 1 ? throw new IOException() : Task.CompletedTask));
        var member = await cluster.StartVoterAsync();

        await Eventually.TrueAsync(() => rounds > 1);
        Assert.Equal(1, member.Election.Leadership?.Term);
        Assert.Empty(cluster.Errors);
    }

    [Fact]
    public async Task A_replica_whose_work_is_switched_off_leaves_the_leadership_to_a_later_one()
    {
        var recipe = new DocsPage(Page, edit: code => code + TestInvoices).LoadApplication("var sendsInvoices");
        var example = recipe.Method.Module;
        await using var cluster = new RecipeCluster(builder =>
        {
            builder.Configuration["SendInvoices"] = $"{builder.Configuration["Failover:Member"] == "b"}";
            builder.Services.AddSingleton(() => Task.CompletedTask);
            builder.Services.AddScoped(example.GetType("IInvoices")!, example.GetType("TestInvoices")!);
            return recipe(builder);
        });
        await cluster.StartVoterAsync();

        var worker = await cluster.JoinAsync("b");

        var leadership = await worker.Election.WaitForLeadershipAsync(TestContext.Current.CancellationToken).SoonAsync();
        Assert.Equal(1, leadership.Term);
        Assert.Empty(cluster.Errors);
    }

    [Fact]
    public async Task The_service_without_rounds_works_once_in_each_term()
    {
        ConcurrentQueue<long> savedTerms = [];
        var recipe = new DocsPage(Page, edit: code => code + TestSensor).LoadApplication("class SensorRecorder");
        var example = recipe.Method.Module;
        await using var cluster = new RecipeCluster(ExistingApplication.With(recipe), services =>
            services.AddSingleton(savedTerms).AddScoped(example.GetType("ISensor")!, example.GetType("TestSensor")!));

        await cluster.RunTermsAsync((_, _, term) => Eventually.TrueAsync(() => savedTerms.Contains(term)));

        Assert.Equal([1, 2, 3], savedTerms);
    }

    /// <summary>The production checklist's advice for a broken release.</summary>
    [Fact]
    public async Task A_standby_logs_a_missing_registration_but_fails_only_if_it_resolves_the_service()
    {
        await using var cluster = new RecipeCluster(Loop, services => services.Configure<FailoverOptions>(own => own.Candidate = false));

        var standby = await cluster.StartVoterAsync();

        await standby.Log.WaitForAsync(1211);
        Assert.Contains("IInvoices", Assert.Single(cluster.Errors), StringComparison.Ordinal);
        await using var scope = standby.Application.Services.CreateAsyncScope();
        Assert.Throws<InvalidOperationException>(() => scope.ServiceProvider.GetRequiredService(Loop.Method.Module.GetType("IInvoices")!));
    }

    [Fact]
    public async Task A_standby_that_validates_its_options_does_not_start_without_a_setting()
    {
        await using var cluster = new RecipeCluster(Loop, services => services
            .Configure<FailoverOptions>(own => own.Candidate = false)
            .AddOptions<Dictionary<string, string>>()
            .BindConfiguration("Invoices")
            .Validate(settings => settings.ContainsKey("Sender"), "Set Invoices:Sender.")
            .ValidateOnStart());

        var error = await Assert.ThrowsAsync<OptionsValidationException>(cluster.StartVoterAsync);

        Assert.Equal("Set Invoices:Sender.", error.Message);
    }

    [Fact]
    public async Task A_service_that_steps_down_leaves_the_other_election_and_the_application_unchanged()
    {
        var encoder = new DocsPage(Page).Load("VideoEncoder");
        var addService = typeof(IFailoverBuilder).GetMethod("AddLeaderService", 1, [typeof(string)])!.MakeGenericMethod(encoder);
        await using var cluster = new RecipeCluster(ExistingApplication.With(builder =>
        {
            builder.Configuration["MinFreeBytes"] = builder.Configuration["Failover:Member"] == "b" ? $"{long.MaxValue}" : "0";
            var failover = builder.Services.AddFailover(builder.Configuration.GetSection("Failover")).AddElection("videos");
            addService.Invoke(failover, ["videos"]);
            return builder.Build();
        }));
        await cluster.StartAsync();
        var (a, b) = (cluster.Leader, cluster.Standby);
        var token = TestContext.Current.CancellationToken;
        await a.GetElection(ExistingApplication.Election).HandOverAsync("b", token).SoonAsync();
        var newsletter = await b.GetElection(ExistingApplication.Election).WaitForLeadershipAsync(token).SoonAsync();

        await a.Election.HandOverAsync("b", token).SoonAsync();

        await Eventually.TrueAsync(() => a.Election.Leadership?.Term == 3);
        Assert.True(newsletter.IsHeld);
        Assert.Empty(cluster.Errors);
        await ExistingApplication.AssertUnchangedAsync(a, b);
    }

    private static IServiceCollection AddInvoices(IServiceCollection services, Func<Task> round) =>
        services.AddSingleton(round).AddScoped(Loop.Method.Module.GetType("IInvoices")!, Loop.Method.Module.GetType("TestInvoices")!);
}
