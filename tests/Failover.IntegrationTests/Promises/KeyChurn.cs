using Failover.IntegrationTests.Promises.Checks;
using Failover.IntegrationTests.Randomized;

namespace Failover.IntegrationTests.Promises;

/// <summary>Adds and deletes random keys, and brings deleted ones back.</summary>
internal sealed class KeyChurn(KeyStore keys, Random random, Journal journal)
{
    private const int MinKeys = 2;
    private const int MaxKeys = 8;

    private readonly Stack<(Workload Group, string Key)> _deleted = new();

    public void ChangeOneKey()
    {
        var (group, choice) = (random.Pick(Workload.Groups), random.Next(3));
        var declared = keys.KeysOf(group);
        if (choice == 0 && _deleted.TryPop(out var returning))
        {
            journal.Step($"declare {returning.Group.ElectionOf(keys.Add(returning.Group, returning.Key))} again");
        }
        else if (declared.Length >= MaxKeys || (choice == 1 && declared.Length > MinKeys))
        {
            var key = random.Pick(declared);
            journal.Step($"delete {group.ElectionOf(key)}");
            keys.Remove(group, key);
            _deleted.Push((group, key));
        }
        else
        {
            journal.Step($"declare {group.ElectionOf(keys.AddNew(group))}");
        }
    }
}
