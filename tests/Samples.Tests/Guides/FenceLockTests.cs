using Failover.Fencing;
using Microsoft.Extensions.Logging;
using Npgsql;
using static Samples.Tests.Guides.FenceSessions;

namespace Samples.Tests.Guides;

/// <summary>The advisory locks with which a transaction publishes its term on PostgreSQL, and their cost.</summary>
public sealed class FenceLockTests
{
    private const string OwnLocks = "FROM pg_locks WHERE pid = pg_backend_pid() AND locktype = 'advisory'";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>Never change these keys, because a successor could then not end a former leader of another release.</summary>
    [Theory]
    [InlineData(7, "('whole', 7)")]
    [InlineData(1_048_575, "('whole', 1048575)")]
    [InlineData(1_048_576, "('high', 0), ('low', 1048576)")]
    [InlineData(1_800_000_000_000_000, "('high', 419095), ('low', 681082880)")]
    public async Task The_keys_are_those_of_release_2_1_1(long term, string parts)
    {
        await using var sessions = await CreateAsync();
        var expected =
            $"""
            SELECT string_agg('ShareLock 1 ' || key, ', ' ORDER BY key) FROM (VALUES {parts}) AS term (part, value), LATERAL (
                SELECT (hashtextextended('{sessions.Database.Name} ' || part || ' prices', 'fence'::regclass::oid::bigint) >> 1) + value
            ) AS keys (key)
            """;
        const string Key = "((classid::bigint << 32) | objid::bigint)";

        var transaction = await sessions.EnterAsync(term);

        var held = await RunAsync(transaction, $"SELECT string_agg(concat_ws(' ', mode, objsubid, {Key}), ', ' ORDER BY {Key}) {OwnLocks}");
        Assert.Equal(await RunAsync(transaction, expected), held);
    }

    [Theory]
    [InlineData(2)]
    [InlineData(FenceEndsSessionTests.Recovered)]
    public async Task A_free_fence_takes_two_commands_without_pg_locks_and_leaves_no_lock(long term)
    {
        await using var sessions = await CreateAsync();
        await sessions.CommitAsync(term: 1);
        var log = new LogRecorder();
        using var logging = LoggerFactory.Create(builder => builder.AddProvider(log).SetMinimumLevel(LogLevel.Information));
        await using var source = new NpgsqlDataSourceBuilder(sessions.Database.ConnectionString).UseLoggerFactory(logging).Build();
        await using var connection = await source.OpenConnectionAsync(Token);
        await using var transaction = await connection.BeginTransactionAsync(Token);
        var earlier = log.Entries.Count;

        await SqlFence.EnterAsync(transaction, Election, term, Token);

        // Npgsql logs each command once.
        var commands = log.Entries.Skip(earlier).Select(entry => entry.Text).ToList();
        Assert.Equal(2, commands.Count);
        Assert.DoesNotContain(commands, command => command.Contains("pg_locks", StringComparison.Ordinal));
        await transaction.CommitAsync(Token);
        await using var locks = new NpgsqlCommand($"SELECT count(*) {OwnLocks}", connection);
        Assert.Equal(0L, await locks.ExecuteScalarAsync(Token));
    }
}
