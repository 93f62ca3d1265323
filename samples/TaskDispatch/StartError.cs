using Failover;
using Microsoft.AspNetCore.Connections;
using Microsoft.Extensions.Options;

namespace TaskDispatch;

/// <summary>Describes configuration and environment errors at startup without a stack trace.</summary>
public static class StartError
{
    private const string Binder = "Microsoft.Extensions.Configuration.Binder";

    /// <summary>Returns one problem per line, or null for an unexpected error that needs its stack trace.</summary>
    public static string? Describe(Exception error) => error switch
    {
        OptionsValidationException wrong => string.Join(Environment.NewLine, wrong.Failures),
        InvalidOperationException { Source: Binder } => error.InnerException is { } cause
            ? $"{error.Message} {cause.Message}"
            : error.Message,
        IOException { InnerException: AddressInUseException } => error.Message,
        FailoverException or DataDirectoryException => error.Message,
        _ => null,
    };
}
