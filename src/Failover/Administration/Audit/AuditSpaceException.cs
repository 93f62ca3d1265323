namespace Failover.Administration;

/// <summary>A write to the audit file was rejected before it began.</summary>
internal sealed class AuditSpaceException(AuditShortage shortage) : IOException(shortage.Describe());
