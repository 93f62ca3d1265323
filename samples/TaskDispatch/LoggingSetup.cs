using System.Globalization;
using Microsoft.Extensions.Options;
using Serilog;
using Serilog.Events;
using Serilog.Formatting.Compact;
using TaskDispatch.Records;

namespace TaskDispatch;

/// <summary>Logs readable text to the console and structured JSON to a file.</summary>
public static class LoggingSetup
{
    private const string ShortTemplate = "{Timestamp:HH:mm:ss.fff} {Level:u3} {Message:lj}{NewLine}{Exception}";

    public static IServiceCollection AddTaskDispatchLogging(this IServiceCollection services) => services.AddSerilog((provider, logging) =>
    {
        var options = provider.GetRequiredService<IOptions<TaskDispatchOptions>>().Value;
        logging.MinimumLevel.Information()
            .MinimumLevel.Override("Microsoft", LogEventLevel.Warning)
            .Enrich.FromLogContext()
            .WriteTo.Console(LogEventLevel.Information, ShortTemplate, CultureInfo.InvariantCulture)
            .WriteTo.File(
                new CompactJsonFormatter(),
                options.LogFile,
                rollingInterval: RollingInterval.Day,
                retainedFileCountLimit: 7,
                shared: false);
        if (options.RecordDetails)
        {
            logging.MinimumLevel.Override(RaftRecorder.Category, LogEventLevel.Debug)
                .WriteTo.Sink(ActivatorUtilities.CreateInstance<RaftRecorder>(provider));
        }
    });
}
