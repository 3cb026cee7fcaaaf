namespace Lockstep.Hosting;

// Inside the namespace, these types take precedence over a program's own `ILogger` or `LogLevel`.
using Microsoft.Extensions.Logging;

/// <summary>Prints each log entry through <see cref="ConsoleLog"/>.</summary>
internal sealed class Logging : ILogger, ILoggerFactory, ILoggerProvider
{
    private static readonly LoggerExternalScopeProvider Scopes = new();

    public static object? FindService(Type type)
    {
        if (type.IsGenericType && type.GetGenericTypeDefinition() == typeof(ILogger<>))
        {
            return Activator.CreateInstance(typeof(Logger<>).MakeGenericType(type.GenericTypeArguments), new Logging());
        }

        return type == typeof(ILogger) || type == typeof(ILoggerFactory) ? new Logging() : null;
    }

#if LOCKSTEP_CONSOLE_LOGGER
    public static ILoggingBuilder AddTo(ILoggingBuilder builder) => builder.AddProvider(new Logging());
#endif

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
    {
        if (!IsEnabled(logLevel))
        {
            return;
        }

        List<string> parts = [$"{logLevel}:"];
        Scopes.ForEachScope((scope, list) => list.Add($"[{Describe(scope)}]"), parts);
        parts.Add(formatter(state, exception));
        if (exception is not null)
        {
            parts.Add($"({Protocol.Describe(exception)})");
        }

        Console.WriteLine(string.Join(' ', parts));
    }

    public bool IsEnabled(LogLevel logLevel) => logLevel != LogLevel.None;

    public IDisposable BeginScope<TState>(TState state)
        where TState : notnull => Scopes.Push(state);

    public ILogger CreateLogger(string categoryName) => this;

    public void AddProvider(ILoggerProvider provider)
    {
    }

    public void Dispose()
    {
    }

    private static string? Describe(object? scope) =>
        scope is System.Collections.ICollection and IEnumerable<KeyValuePair<string, object?>> pairs
            ? string.Join(", ", pairs.Select(pair => $"{pair.Key}: {pair.Value}"))
            : scope?.ToString();
}
