using System.Net;
using System.Text;
using Failover.Testing;
using Microsoft.EntityFrameworkCore;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;
using Outbox;
using Samples.Tests.Guides;

namespace Samples.Tests.Outbox;

/// <summary>The sample's API, access rules and startup.</summary>
public sealed class OutboxSampleTests : IDisposable
{
    private static readonly byte[] SigningKey = Encoding.ASCII.GetBytes("the-signing-key-of-the-test-only");

    private readonly TempDirectory _folder = new();

    private string Sqlite => $"--ConnectionStrings:Sqlite=Data Source={_folder.PathOf("shop.db")}";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task On_SQLite_it_ships_an_order_discards_duplicates_and_rejects_invalid_input()
    {
        await using var replica = new OutboxReplica(
            "alone", [Sqlite, "--environment=Development", $"--Failover:DataDirectory={_folder.PathOf("data")}"]);
        await replica.WaitForStartAsync();

        var order = Assert.NotNull(await replica.TryOrderAsync(Token));
        await Eventually.TrueAsync("the order is not shipped", async () => await replica.CountShipmentsAsync(order) == 1);

        var key = Guid.NewGuid().ToString();
        var message = $$"""{"orderId":"{{order}}"}""";
        var repeats = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => PostAsync(replica, "/shipments", message, key)));
        Assert.All(repeats, status => Assert.Equal(HttpStatusCode.NoContent, status));
        Assert.Equal(2, await replica.CountShipmentsAsync(order));

        string[] invalidOrders =
        [
            "{}", "tea", """{"product":" ","quantity":1}""", """{"product":"tea","quantity":0}""",
            """{"product":"t\u0000ea","quantity":1}""", $$"""{"product":"{{new string('a', 101)}}","quantity":1}""",
        ];
        foreach (var body in invalidOrders)
        {
            Assert.Equal((body, HttpStatusCode.BadRequest), (body, await PostAsync(replica, "/orders", body)));
        }

        Assert.Equal(HttpStatusCode.BadRequest, await PostAsync(replica, "/shipments", message));
        Assert.Equal(HttpStatusCode.BadRequest, await PostAsync(replica, "/shipments", "{}", key));
        Assert.Equal(HttpStatusCode.NotFound, await replica.GetStatusAsync($"/orders/{key}"));
        Assert.Equal(HttpStatusCode.OK, await replica.GetStatusAsync("/failover/"));
    }

    [Fact]
    public async Task In_production_it_serves_orders_without_voters_and_admits_only_operators_to_the_dashboard()
    {
        const string Bearer = "--Authentication:Schemes:Bearer";
        using var stoppedVoter = new ReservedPort();
        await using var replica = new OutboxReplica("web1",
        [
            Sqlite, $"--Failover:Join=127.0.0.1:{stoppedVoter.Number}", $"{Bearer}:ValidIssuer=tests", $"{Bearer}:ValidAudiences:0=outbox",
            $"{Bearer}:SigningKeys:0:Issuer=tests", $"{Bearer}:SigningKeys:0:Value={Convert.ToBase64String(SigningKey)}",
        ]);
        await replica.WaitForStartAsync();

        Assert.NotNull(await replica.TryOrderAsync(Token));
        Assert.Equal(HttpStatusCode.OK, await replica.GetStatusAsync("/health/ready"));
        Assert.Equal(HttpStatusCode.OK, await replica.GetStatusAsync("/health/live"));
        Assert.Equal(HttpStatusCode.Unauthorized, await replica.GetStatusAsync("/failover/"));
        replica.Http.DefaultRequestHeaders.Authorization = new("Bearer", CreateToken("customers"));
        Assert.Equal(HttpStatusCode.Forbidden, await replica.GetStatusAsync("/failover/"));
        replica.Http.DefaultRequestHeaders.Authorization = new("Bearer", CreateToken("operators"));
        Assert.Equal(HttpStatusCode.OK, await replica.GetStatusAsync("/failover/"));
        using var test = await replica.Http.PostAsJsonAsync("/failover/alerts/test", new { }, Token);
        Assert.True(test.IsSuccessStatusCode, await test.Content.ReadAsStringAsync(Token));
    }

    [Theory]
    [InlineData("--ConnectionStrings:Sqlite=", "Set ConnectionStrings:Postgres")]
    [InlineData("--Receiver=localhost:5200", "Set Receiver")]
    [InlineData("--ConnectionStrings:Postgres=postgres://localhost/shop", "Check ConnectionStrings:Postgres")]
    public async Task An_invalid_setting_is_named_and_stops_the_sample(string setting, string message)
    {
        using var stoppedVoter = new ReservedPort();
        await using var replica = new OutboxReplica("web1", [Sqlite, $"--Failover:Join=127.0.0.1:{stoppedVoter.Number}", setting]);

        await replica.WaitForLogAsync(message);
        await replica.Process.Exited.SoonAsync();

        Assert.Equal(1, replica.Process.ExitCode);
    }

    [Fact]
    public Task Replicas_can_create_the_tables_at_once_on_SQLite() =>
        CreateTablesAtOnceAsync(new DbContextOptionsBuilder<Shop>().UseSqlite($"Data Source={_folder.PathOf("shop.db")};Pooling=false"));

    [Fact]
    public async Task Replicas_can_create_the_tables_at_once_on_PostgreSQL()
    {
        await using var database = await PostgresDatabase.CreateAsync();
        await CreateTablesAtOnceAsync(new DbContextOptionsBuilder<Shop>().UseNpgsql($"{database.ConnectionString};Pooling=false"));
    }

    private static async Task CreateTablesAtOnceAsync(DbContextOptionsBuilder<Shop> database)
    {
        await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => Task.Run(CreateAndOrderAsync, Token)));

        await using var result = new Shop(database.Options);
        Assert.Equal(4, await result.Orders.CountAsync(Token));

        async Task CreateAndOrderAsync()
        {
            await using var shop = new Shop(database.Options);
            await shop.CreateTablesAsync();
            shop.Add(new Order(Guid.NewGuid(), "tea", 1));
            await shop.SaveChangesAsync(Token);
        }
    }

    private static string CreateToken(string role) => new JsonWebTokenHandler().CreateToken(new SecurityTokenDescriptor
    {
        Issuer = "tests",
        Audience = "outbox",
        Claims = new Dictionary<string, object> { ["sub"] = "alice", ["role"] = role },
        SigningCredentials = new(new SymmetricSecurityKey(SigningKey), SecurityAlgorithms.HmacSha256),
    });

    private static async Task<HttpStatusCode> PostAsync(OutboxReplica replica, string path, string json, string? key = null)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, path);
        request.Content = new StringContent(json, Encoding.UTF8, "application/json");
        if (key is not null)
        {
            request.Headers.Add("Idempotency-Key", key);
        }

        using var response = await replica.Http.SendAsync(request, Token);
        return response.StatusCode;
    }
}
