using System.Reflection;

namespace Lockstep.Hosting;

/// <summary>Finds the learner's class, and supplies the arguments of its constructor and of <c>RunAsync</c>.</summary>
internal sealed class EntryPoint
{
    private const BindingFlags AnyInstance = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance;

    private static readonly Type[] Clients =
    [
        typeof(QueueClient),
        typeof(PhotoClient),
        typeof(AlbumClient),
        typeof(LockClient),
        typeof(JobClient),
        typeof(StorageClient),
        typeof(RequestListener),
        typeof(WorkerClient),
        typeof(App),
        typeof(ClusterClient),
    ];

    private readonly ConstructorInfo _constructor;

    /// <summary>Null for a hosted service.</summary>
    private readonly MethodInfo? _runMethod;

    public EntryPoint(string className)
    {
        var classes = typeof(EntryPoint).Assembly.GetTypes()
            .Where(type => type.IsClass && !type.IsAbstract && !type.ContainsGenericParameters)
            .ToList();
        var services = classes.FindAll(HostedService.IsImplementedBy);
        var entry = classes.Find(type => type.Name == className && (services.Contains(type) || FindRunMethod(type) is not null))
            ?? (services is [var only] ? only : null);
        if (entry is null)
        {
            Protocol.Refuse(
                $"Keep the class `{className}` and its `public async Task RunAsync()`, or derive it from `BackgroundService`.", 0);
        }

        _runMethod = services.Contains(entry) ? null : FindRunMethod(entry);
        _constructor = entry.GetConstructors(AnyInstance)
            .OrderByDescending(constructor => constructor.IsPublic)
            .First();
    }

    public Task RunAsync(Input start, LearnerCode code)
    {
        object?[] GetArguments(MethodBase method) =>
            Array.ConvertAll(method.GetParameters(), parameter => GetArgument(parameter, start, code));

        var instance = _constructor.Invoke(BindingFlags.DoNotWrapExceptions, null, GetArguments(_constructor), null);
        return _runMethod is null
            ? HostedService.RunAsync(instance)
            : (Task)_runMethod.Invoke(instance, BindingFlags.DoNotWrapExceptions, null, GetArguments(_runMethod), null)!;
    }

    private static MethodInfo? FindRunMethod(Type type) => type.GetMethods(AnyInstance)
        .Where(method => method.Name == "RunAsync" && method.ReturnType.IsAssignableTo(typeof(Task)))
        .MinBy(method => method.GetParameters().Length);

    private static object? GetArgument(ParameterInfo parameter, Input start, LearnerCode code)
    {
        var type = parameter.ParameterType;
        var service = FindService(type, start.FindNames()) ?? SimulatedProcess.Current.Raft?.FindService(type);
        if (service is null && !parameter.HasDefaultValue)
        {
            var example = type is { Name: "IOptions`1", GenericTypeArguments: [var options] }
                ? $", with `Options.Create(new {options.Name}())`"
                : "";
            Protocol.Refuse(
                $"Lockstep has nothing to pass as `{parameter.Name}`. It supplies only the starter’s parameters and loggers. "
                + $"Make it a field and create it yourself{example}.",
                code.GetDeclarationLine((MethodBase)parameter.Member));
        }

        return service ?? parameter.DefaultValue;
    }

    private static object? FindService(Type type, string[]? names) => type switch
    {
        _ when Clients.Contains(type) => Activator.CreateInstance(type),
        _ when type == typeof(TimeProvider) => new SimulatedTime(),
        _ when type == typeof(Random) => Shims.GetRandom(),
        // A killed process is told nothing, so its token is never cancelled.
        _ when type == typeof(CancellationToken) => CancellationToken.None,
        _ when type == typeof(List<string>) => names?.ToList(),
        _ when type.IsInstanceOfType(names) => names,
        _ when Logging.FindService(type) is { } logging => logging,
        _ => null,
    };
}
