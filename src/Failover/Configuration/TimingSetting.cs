namespace Failover.Configuration;

/// <summary>The value of a timing option, and whether the application has set it.</summary>
/// <remarks>
/// Assigning the value that was just read does not count as setting it, because .NET's configuration binder does that to every property
/// for which it finds no key.
/// </remarks>
internal sealed class TimingSetting(TimeSpan defaultValue)
{
    private bool _wasRead;

    /// <summary>The value that the application has set, or null.</summary>
    public TimeSpan? Explicit { get; private set; }

    public TimeSpan Value => Explicit ?? defaultValue;

    /// <summary>Implements the option's getter.</summary>
    public TimeSpan Read()
    {
        _wasRead = true;
        return Value;
    }

    /// <summary>Implements the option's setter.</summary>
    public void Write(TimeSpan value)
    {
        if (!_wasRead || value != Value)
        {
            Explicit = value;
        }

        _wasRead = false;
    }
}
