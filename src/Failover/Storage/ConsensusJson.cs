using System.Text.Json.Serialization;
using Failover.Elections;
using Failover.Transport;

namespace Failover.Storage;

/// <summary>JSON serialization for the files in the data directory.</summary>
[JsonSerializable(typeof(MemberRecord))]
[JsonSerializable(typeof(Dictionary<string, StorageEpoch>))]
[JsonSerializable(typeof(Dictionary<string, string>))]
[JsonSerializable(typeof(VoterList))]
[JsonSerializable(typeof(Abandonment))]
[JsonSerializable(typeof(string[]))]
internal sealed partial class ConsensusJson : JsonSerializerContext;
