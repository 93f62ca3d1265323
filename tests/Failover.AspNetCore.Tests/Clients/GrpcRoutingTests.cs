using System.Collections.Concurrent;
using System.Text;
using Failover.Testing;
using Grpc.AspNetCore.Server.Model;
using Grpc.Core;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.AspNetCore.Tests.Clients;

/// <summary>The real gRPC client and server. The client's address is that of a standby.</summary>
public sealed class GrpcRoutingTests : RoutingTestBase
{
    private static readonly Marshaller<string> Text = Marshallers.Create(Encoding.UTF8.GetBytes, Encoding.UTF8.GetString);
    private static readonly Method<string, string> Unary = new(MethodType.Unary, "Echo", "Unary", Text, Text);
    private static readonly Method<string, string> Duplex = new(MethodType.DuplexStreaming, "Echo", "Duplex", Text, Text);

    private readonly FakeElection _onA = new("orders");
    private readonly FakeElection _onB = new("orders");
    private readonly ConcurrentQueue<string> _processed = new();

    [Theory]
    [InlineData(1)]
    [InlineData(1_000_000)]
    public async Task A_unary_call_runs_once_on_the_leader_also_through_a_handover(int length)
    {
        var (invoker, successor) = await StartAsync();
        var request = new string('x', length);
        Assert.Equal($"a {request}", await CallAsync(invoker, request));

        // The client learns of the handover last.
        _onA.Revoke(VacancyCause.HandedOver);
        var response = CallAsync(invoker, request);
        await Received;
        _onB.Grant();
        Election.ElectOther("b", successor);

        Assert.Equal($"b {request}", await response);
        Assert.Equal(["a", "b"], _processed);
    }

    [Fact]
    public async Task A_streaming_call_that_a_former_leader_rejected_continues_at_the_successor()
    {
        var (invoker, successor) = await StartAsync();
        _onA.Revoke(VacancyCause.HandedOver);

        using var call = invoker.AsyncDuplexStreamingCall(Duplex, null, new CallOptions(cancellationToken: Cancel));
        await call.RequestStream.WriteAsync("1", Cancel).SoonAsync();
        await Received;
        _onB.Grant();
        Election.ElectOther("b", successor);

        Assert.True(await call.ResponseStream.MoveNext(Cancel).SoonAsync());
        Assert.Equal("b 1", call.ResponseStream.Current);
        await call.RequestStream.WriteAsync("2", Cancel);
        await call.RequestStream.CompleteAsync();
        Assert.Equal(["b 2"], await call.ResponseStream.ReadAllAsync(Cancel).ToListAsync(Cancel).SoonAsync());
    }

    [Fact]
    public async Task A_call_that_finds_no_leader_is_unavailable()
    {
        var invoker = CreateInvoker("http://127.0.0.1", maxWait: TimeSpan.Zero);

        var error = await Assert.ThrowsAsync<RpcException>(() => CallAsync(invoker, "1"));

        Assert.Equal(StatusCode.Unavailable, error.StatusCode);
        Assert.Contains("was not processed", error.Status.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_call_whose_leader_is_replaced_is_unavailable()
    {
        var frozen = await OwnAsync(LocalServer.StartAsync(app => app.Run(FreezeAsync), services => UseHttp2(services)));
        Election.ElectOther("a", frozen);
        var response = CallAsync(CreateInvoker(frozen, TimeSpan.FromMinutes(2)), "1");
        await Received;

        Election.Revoke(VacancyCause.LeaseExpired);

        var error = await Assert.ThrowsAsync<RpcException>(() => response);
        Assert.Equal(StatusCode.Unavailable, error.StatusCode);
        Assert.Contains("was replaced before it responded", error.Status.Detail, StringComparison.Ordinal);
    }

    private static IServiceCollection UseHttp2(IServiceCollection services) => services
        .Configure<KestrelServerOptions>(kestrel => kestrel.ConfigureEndpointDefaults(port => port.Protocols = HttpProtocols.Http2));

    private static async Task<string> CallAsync(CallInvoker invoker, string request)
    {
        using var call = invoker.AsyncUnaryCall(Unary, null, new CallOptions(cancellationToken: Cancel), request);
        return await call.ResponseAsync.SoonAsync();
    }

    private async Task<(CallInvoker Invoker, string Standby)> StartAsync()
    {
        var (leader, standby) = (await ServeAsync("a", _onA), await ServeAsync("b", _onB));
        _onA.Grant();
        Election.ElectOther("a", leader);
        return (CreateInvoker(standby, TimeSpan.FromMinutes(2)), standby);
    }

    private CallInvoker CreateInvoker(string address, TimeSpan maxWait)
    {
        Services.AddKeyedSingleton<ILeaderElection>("orders", Election)
            .AddGrpcClient<EchoClient>(grpc => grpc.Address = new Uri(address))
            .RouteToLeader("orders", routing => routing.MaxWait = maxWait);
        return BuildServices().GetRequiredService<EchoClient>().Invoker;
    }

    private Task<string> ServeAsync(string member, FakeElection election) => OwnAsync(LocalServer.StartAsync(
        app =>
        {
            app.Use(async (context, next) =>
            {
                await next(context);
                _ = context.Response.StatusCode == 421 && Arrival.TrySetResult();
            });
            app.MapGrpcService<EchoService>().RedirectToLeader("orders");
        },
        services => UseHttp2(services)
            .AddKeyedSingleton<ILeaderElection>("orders", election)
            .AddSingleton(new EchoService(member, _processed))
            .AddSingleton<IServiceMethodProvider<EchoService>>(provider => provider.GetRequiredService<EchoService>())
            .AddGrpc()));

    public sealed record EchoClient(CallInvoker Invoker);

    private sealed class EchoService(string member, ConcurrentQueue<string> processed) : IServiceMethodProvider<EchoService>
    {
        public void OnServiceMethodDiscovery(ServiceMethodProviderContext<EchoService> context)
        {
            context.AddUnaryMethod(Unary, [], (_, request, _) =>
            {
                processed.Enqueue(member);
                return Task.FromResult($"{member} {request}");
            });
            context.AddDuplexStreamingMethod(Duplex, [], async (_, requests, responses, call) =>
            {
                await foreach (var request in requests.ReadAllAsync(call.CancellationToken))
                {
                    await responses.WriteAsync($"{member} {request}", call.CancellationToken);
                }
            });
        }
    }
}
