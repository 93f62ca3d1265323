using System.Text.Json.Serialization;
using Failover.Cli.Contexts;

namespace Failover.Cli.Http;

/// <summary>JSON serialization for the CLI's own types. The API's types are in <see cref="FailoverJson"/>.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    UseStringEnumConverter = true)]
[JsonSerializable(typeof(ActBody))]
[JsonSerializable(typeof(Problem))]
[JsonSerializable(typeof(Permissions))]
[JsonSerializable(typeof(ErrorReport))]
[JsonSerializable(typeof(ChainReport))]
[JsonSerializable(typeof(WatchedEvent))]
[JsonSerializable(typeof(SavedContexts))]
[JsonSerializable(typeof(IReadOnlyList<ApprovalReport>))]
[JsonSerializable(typeof(IReadOnlyList<ListedContext>))]
[JsonSerializable(typeof(IReadOnlyList<ServerHealth>))]
[JsonSerializable(typeof(IReadOnlyList<MemberAlertTest>))]
internal sealed partial class CliJson : JsonSerializerContext;
