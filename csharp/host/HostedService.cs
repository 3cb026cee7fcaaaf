namespace Lockstep.Hosting;

// Inside the namespace, these types take precedence over a program's own.
using Microsoft.Extensions.Hosting;

/// <summary>Runs an <see cref="IHostedService"/>.</summary>
internal static class HostedService
{
    public static bool IsImplementedBy(Type type) => type.IsAssignableTo(typeof(IHostedService));

    /// <summary>Ends when <c>ExecuteAsync</c> does. A service without one runs until its process is killed.</summary>
    public static async Task RunAsync(object service)
    {
        var lifecycle = service as IHostedLifecycleService;
        await (lifecycle?.StartingAsync(CancellationToken.None) ?? Task.CompletedTask);
        await ((IHostedService)service).StartAsync(CancellationToken.None);
        await (lifecycle?.StartedAsync(CancellationToken.None) ?? Task.CompletedTask);
        await ((service as BackgroundService)?.ExecuteTask ?? new TaskCompletionSource().Task);
    }
}
