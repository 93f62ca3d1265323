using System.Net;
using System.Security.Cryptography;
using Comparison.Experiments;
using TaskDispatch.Records;

namespace Comparison.Phones;

/// <summary>
/// Lets the class act as operators. A phone joins with the code on the projector and can then only predict and vote. A majority
/// of the phones that were connected at any time since the request opened decides. Thread-safe.
/// </summary>
internal sealed class Classroom
{
    /// <summary>Larger than any class. The limit exists because each phone holds a connection.</summary>
    public const int MaxPhones = 300;

    /// <summary>A phone opens a new connection whenever it wakes, and the server may not have noticed that the old ones are dead.</summary>
    public const int MaxConnectionsPerPhone = 3;

    /// <summary>The limit per address and minute. It allows for typos but is too low to guess the code during a lesson.</summary>
    private const int MaxWrongCodes = 10;

    private static readonly long Window = (long)TimeSpan.FromMinutes(1).TotalNanoseconds;

    private readonly Lock _lock = new();
    private readonly HashSet<string> _phones = [];
    private readonly Dictionary<string, List<Connection>> _connections = [];

    /// <summary>When each phone last voted or closed its last connection, in nanoseconds.</summary>
    private readonly Dictionary<string, long> _lastSeen = [];

    private readonly Dictionary<Ballot, Dictionary<string, Vote>> _votes = [];
    private readonly HashSet<Ballot> _executed = [];
    private readonly Dictionary<IPAddress, int> _wrongCodes = [];
    private long _windowBegan;

    /// <summary>Four digits, new for each lesson.</summary>
    public string Code { get; } = RandomNumberGenerator.GetInt32(10_000).ToString("D4", System.Globalization.CultureInfo.InvariantCulture);

    /// <summary>The number of connected phones.</summary>
    public int Present
    {
        get
        {
            lock (_lock)
            {
                return _connections.Count;
            }
        }
    }

    /// <summary>The reaction times of the votes to approve or reject, in seconds.</summary>
    public IReadOnlyList<double> Reactions => [.. Votes().Where(vote => !vote.Waits).Select(vote => vote.ReactionSeconds)];

    /// <summary>Admits a phone. Returns the secret that identifies it from now on, or the reason for the rejection.</summary>
    public (string? Phone, string? Error) Join(string code, IPAddress from)
    {
        lock (_lock)
        {
            var now = BootClock.NowNanoseconds;
            if (now - _windowBegan > Window)
            {
                _wrongCodes.Clear();
                _windowBegan = now;
            }

            var wrong = _wrongCodes.GetValueOrDefault(from);
            if (wrong >= MaxWrongCodes)
            {
                return (null, "Too many wrong codes. Wait a minute.");
            }

            if (code.Trim() != Code)
            {
                _wrongCodes[from] = wrong + 1;
                return (null, "That is not the code on the projector.");
            }

            if (_phones.Count >= MaxPhones)
            {
                return (null, $"{MaxPhones} phones have joined, which is the limit.");
            }

            var phone = Convert.ToHexString(RandomNumberGenerator.GetBytes(16));
            _phones.Add(phone);
            return (phone, null);
        }
    }

    /// <summary>Counts a phone as connected until the result is disposed. Returns null if it has not joined.</summary>
    /// <param name="phone">The phone's secret.</param>
    /// <param name="abort">
    /// Ends this connection if it is the oldest of too many. It is called under the lock, and so never after the result is disposed.
    /// </param>
    public IDisposable? Enter(string phone, Action abort)
    {
        lock (_lock)
        {
            if (!_phones.Contains(phone))
            {
                return null;
            }

            if (!_connections.TryGetValue(phone, out var connections))
            {
                _connections[phone] = connections = [];
            }

            var connection = new Connection(this, phone, abort);
            connections.Add(connection);
            if (connections.Count > MaxConnectionsPerPhone)
            {
                var oldest = connections[0];
                connections.RemoveAt(0);
                oldest.Abort();
            }

            return connection;
        }
    }

    public bool HasJoined(string phone)
    {
        lock (_lock)
        {
            return _phones.Contains(phone);
        }
    }

    /// <summary>Records a vote. Returns false if the phone has not joined, or has already approved or rejected this ballot.</summary>
    /// <remarks><c>openedAt</c> is the time at which the request was opened, in nanoseconds.</remarks>
    public bool TryVote(string phone, Ballot ballot, Choice choice, long openedAt, string? candidate = null)
    {
        lock (_lock)
        {
            if (!_phones.Contains(phone))
            {
                return false;
            }

            if (!_votes.TryGetValue(ballot, out var votes))
            {
                _votes[ballot] = votes = [];
            }

            if (votes.GetValueOrDefault(phone) is { Waits: false })
            {
                return false;
            }

            var now = BootClock.NowNanoseconds;
            votes[phone] = new Vote(phone, choice, candidate, now, (now - openedAt) / 1e9);
            _lastSeen[phone] = now;
            return true;
        }
    }

    /// <summary>Returns a phone's vote on a ballot, or null.</summary>
    public Vote? Own(Ballot ballot, string phone)
    {
        lock (_lock)
        {
            return _votes.TryGetValue(ballot, out var votes) ? votes.GetValueOrDefault(phone) : null;
        }
    }

    /// <summary>Whether a phone has voted on any revision of a request.</summary>
    public bool HasVoted(string mode, long request, string phone)
    {
        lock (_lock)
        {
            return _votes.Any(entry => entry.Key.Mode == mode && entry.Key.Request == request && entry.Value.ContainsKey(phone));
        }
    }

    /// <summary>Returns a phone's last vote for one cluster since a time in nanoseconds, or null.</summary>
    public Vote? Last(string mode, long since, string phone)
    {
        lock (_lock)
        {
            return _votes.Where(entry => entry.Key.Mode == mode)
                .Select(entry => entry.Value.GetValueOrDefault(phone))
                .Where(vote => vote?.At >= since)
                .MaxBy(vote => vote!.At);
        }
    }

    /// <summary>Returns the votes for one cluster, or for all clusters if the mode is null.</summary>
    public IReadOnlyList<Vote> Votes(string? mode = null)
    {
        lock (_lock)
        {
            return [.. _votes.Where(entry => mode is null || entry.Key.Mode == mode).SelectMany(entry => entry.Value.Values)];
        }
    }

    /// <summary>Counts the votes on a ballot.</summary>
    /// <param name="ballot">The revision of the request.</param>
    /// <param name="openedAt">When the request's first revision was opened, in nanoseconds.</param>
    public Tally Count(Ballot ballot, long openedAt)
    {
        lock (_lock)
        {
            var votes = _votes.GetValueOrDefault(ballot) ?? [];
            var (approve, wait) = (votes.Values.Count(vote => vote.Approves), votes.Values.Count(vote => vote.Waits));

            // A phone that sleeps or reloads during the vote still counts. Otherwise the few that remain would be a majority.
            var seen = _lastSeen.Where(phone => phone.Value >= openedAt).Select(phone => phone.Key);
            return new Tally(approve, votes.Count - approve - wait, wait, _connections.Keys.Union(seen).Count());
        }
    }

    /// <summary>Returns true for only one caller, which must execute the decision and report a failure.</summary>
    public bool TryBeginExecution(Ballot ballot)
    {
        lock (_lock)
        {
            return _executed.Add(ballot);
        }
    }

    /// <summary>Reports that the decision did not take effect, so that the next vote can retry it.</summary>
    public void ExecutionFailed(Ballot ballot)
    {
        lock (_lock)
        {
            _executed.Remove(ballot);
        }
    }

    /// <summary>Clears the votes. The phones stay joined.</summary>
    public void StartOver()
    {
        lock (_lock)
        {
            _votes.Clear();
            _executed.Clear();
        }
    }

    private void Leave(string phone, Connection connection)
    {
        lock (_lock)
        {
            if (_connections.TryGetValue(phone, out var connections) && connections.Remove(connection) && connections.Count == 0)
            {
                _connections.Remove(phone);
                _lastSeen[phone] = BootClock.NowNanoseconds;
            }
        }
    }

    private sealed class Connection(Classroom classroom, string phone, Action abort) : IDisposable
    {
        public void Abort() => abort();

        public void Dispose() => classroom.Leave(phone, this);
    }
}
