using Failover.Audit;

namespace Failover.TestSupport;

/// <summary>Creates audit trails with valid hash chains.</summary>
internal static class AuditHistories
{
    /// <summary>Returns a history whose records have the name as their reason, and are one second apart.</summary>
    public static AuditTrail Create(string name, int count, int day = 0) => AuditTrail.Empty.Continue(name, count, day);

    /// <summary>Appends records, of which the first has the specified verb.</summary>
    public static AuditTrail Continue(this AuditTrail trail, string name, int count, int day = 0, string firstVerb = "promoted")
    {
        for (var i = 0; i < count; i++)
        {
            var number = trail.Count + 1;
            trail = trail.Append(new AuditRecord
            {
                Number = number,
                Index = number,
                RaftTerm = 1,
                At = DateTimeOffset.UnixEpoch.AddDays(day).AddSeconds(number),
                Coordinator = "n1",
                Verb = i == 0 ? firstVerb : "promoted",
                Reason = name,
            });
        }

        return trail;
    }
}
