using System.Globalization;
using Serilog.Core;
using Serilog.Events;

namespace TaskDispatch.Records;

/// <summary>Copies Failover's log events about Raft elections into the member's record.</summary>
public sealed class RaftRecorder(MemberRecord record, TimeProvider time) : ILogEventSink
{
    /// <summary>The category of those events. Most of them have the level Debug.</summary>
    public const string Category = "Failover.Consensus.RaftLog";

    public void Emit(LogEvent logEvent)
    {
        var values = logEvent.Properties;
        if (values.GetValueOrDefault(Constants.SourceContextPropertyName) is not ScalarValue { Value: Category }
            || values.GetValueOrDefault("At") is not ScalarValue { Value: DateTimeOffset at }
            || values.GetValueOrDefault("EventId") is not StructureValue eventId
            || eventId.Properties.FirstOrDefault(part => part.Name == "Id")?.Value is not ScalarValue { Value: int id })
        {
            return;
        }

        Dictionary<string, string> properties = [];
        foreach (var (name, value) in values)
        {
            if (name is not ("At" or Constants.SourceContextPropertyName) && value is ScalarValue { Value: { } scalar })
            {
                properties[name] = Convert.ToString(scalar, CultureInfo.InvariantCulture)!;
            }
        }

        // Failover logs these events from a queue, so they are older than the call.
        record.Raft(new RaftEvent(id, at, properties), BootClock.NowNanoseconds - (long)(time.GetUtcNow() - at).TotalNanoseconds);
    }
}
