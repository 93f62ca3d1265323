using System.Text;
using Failover.AspNetCore.Tests.Support;
using Failover.Shared;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Failover.Fuzzing.Targets;

/// <summary>Sends management API requests through the application's whole pipeline, without sockets.</summary>
internal sealed class HttpTarget : FuzzTarget
{
    private const int Operators = 100;

    private readonly FailureLog _log = new();
    private OperatorHost? _host;
    private TestServer _server = null!;

    public override string Name => "http";

    public override int Share => 145;

    public override async ValueTask BeginAsync(Random random)
    {
        _host ??= await OperatorHost.StartAsync(
            http => (http.MaxCommandsPerMinute, http.MaxReadsPerMinute) = (1_000_000, 1_000_000),
            services: services => services.AddSingleton<ILoggerProvider>(_log).AddSingleton<IServer>(provider => _server = new TestServer(provider, Features())));
        _host.Operations.Asked.Clear();
    }

    public override async ValueTask<bool> TryAsync(Random random)
    {
        var line = Corpus.Http[random.Next(Corpus.Http.Count)].Split(' ', 3);
        var (method, target) = (line[0], line[1].Split('?', 2));
        var body = line.Length > 2 ? Mutator.Mutate(random, Encoding.UTF8.GetBytes(line[2]), Encoding.UTF8.GetBytes(line[1])) : [];
        var query = target.Length > 1 ? Text(Mutator.Mutate(random, Encoding.UTF8.GetBytes(target[1]), body)) : "";
        var key = random.Next(8) == 0 ? Text(Mutator.Mutate(random, "key-4711"u8, body)) : null;
        var context = await _server.SendAsync(request =>
        {
            request.Request.Method = method;
            request.Request.Scheme = "http";
            request.Request.Host = new HostString("localhost");
            request.Request.Path = target[0];
            request.Request.QueryString = new QueryString(query.Length > 0 ? $"?{query}" : "");
            request.Request.Headers[TestScheme.Header] = $"name=operator-{random.Next(Operators)};role=operators";
            if (key is not null)
            {
                request.Request.Headers["Idempotency-Key"] = key;
            }

            if (HttpMethods.IsPost(method))
            {
                request.Request.ContentType = "application/json";
                request.Request.Body = new MemoryStream(body);
            }
        });
        if (context.Response.StatusCode is StatusCodes.Status500InternalServerError or StatusCodes.Status429TooManyRequests)
        {
            throw new InvalidOperationException($"{context.Response.StatusCode} for {method} {target[0]}?{query} {Text(body)}", _log.Last);
        }

        await context.Response.Body.CopyToAsync(Stream.Null);
        return context.Response.StatusCode == StatusCodes.Status200OK;
    }

    /// <summary>Checks that all text that reached the cluster is a single line, because pages, logs and terminals display it.</summary>
    public override ValueTask EndAsync()
    {
        foreach (var command in _host!.Operations.Asked)
        {
            Assert.True(PlainText.IsPlain(command.By.Actor) && PlainText.IsPlain(command.By.Reason ?? "") && PlainText.IsPlain(command.By.Key));
            Assert.True(command is not OperatorCommand.NoteRefusal { Message: var message } || PlainText.IsPlain(message));
        }

        return ValueTask.CompletedTask;
    }

    public override async ValueTask DisposeAsync()
    {
        if (_host is not null)
        {
            await _host.DisposeAsync();
        }

        await base.DisposeAsync();
    }

    private static FeatureCollection Features()
    {
        var features = new FeatureCollection();
        features.Set<IServerAddressesFeature>(new ServerAddressesFeature());
        return features;
    }

    private static string Text(byte[] bytes) => Encoding.Latin1.GetString(bytes);
}
