using System.Text.Json.Serialization;
using TaskDispatch.Store;

namespace TaskDispatch.Endpoints;

/// <summary>JSON serialization of request and response bodies.</summary>
[JsonSourceGenerationOptions(PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, UseStringEnumConverter = true)]
[JsonSerializable(typeof(WorkRequest))]
[JsonSerializable(typeof(WorkItem))]
[JsonSerializable(typeof(ResultSubmission))]
[JsonSerializable(typeof(ResultReceipt))]
[JsonSerializable(typeof(NotTheLeader))]
[JsonSerializable(typeof(LeadershipResponse))]
[JsonSerializable(typeof(MemberStatus))]
internal sealed partial class EndpointJson : JsonSerializerContext;
