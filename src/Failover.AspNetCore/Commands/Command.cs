using System.Text.Json.Serialization.Metadata;
using Failover.AspNetCore.Contracts;

namespace Failover.AspNetCore.Commands;

/// <summary>Defines a management API command: its endpoint, its body and the operator command that it creates.</summary>
/// <typeparam name="TBody">The type of the request body.</typeparam>
/// <param name="Verb">The command's name in the audit trail.</param>
/// <param name="Type">The JSON metadata for the body.</param>
/// <param name="Reason">When a reason is required.</param>
/// <param name="Summary">The OpenAPI summary.</param>
/// <param name="Create">Creates the operator command from the name in the path, the body and the caller's note.</param>
internal sealed record Command<TBody>(
    string Verb,
    JsonTypeInfo<TBody> Type,
    ReasonRule Reason,
    string Summary,
    Func<string, TBody, OperatorNote, OperatorCommand> Create)
    where TBody : CommandBody
{
    /// <summary>The last segment of the path.</summary>
    public string Path { get; init; } = Verb;

    /// <summary>Whether the command targets a member instead of an election.</summary>
    public bool IsAboutMember { get; init; }

    /// <summary>Whether the command changes the voter set, which affects every election.</summary>
    public bool ChangesVoters { get; init; }

    /// <summary>Whether the name in the path may also be that of a partition set.</summary>
    public bool AcceptsPartitionSet { get; init; }

    /// <summary>Whether the command's handover is the first half of a drill.</summary>
    public bool IsDrill { get; init; }

    /// <summary>Validates the body.</summary>
    public Action<TBody> Check { get; init; } = _ => { };

    /// <summary>Whether the body sets the force flag.</summary>
    public Func<TBody, bool> IsForced { get; init; } = _ => false;
}
