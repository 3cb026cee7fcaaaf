using System.Collections.Concurrent;
using Yarp.ReverseProxy.Health;
using Yarp.ReverseProxy.Model;

namespace Recipes;

#region circuit-breaker-yarp
class FiveErrors(IDestinationHealthUpdater updater) : IPassiveHealthCheckPolicy
{
    readonly ConcurrentDictionary<DestinationState, int> failures = new();
    public string Name => "FiveErrors";
    public void RequestProxied(HttpContext context, ClusterState cluster, DestinationState worker)
    {
        var failed = context.Response.StatusCode >= 500;
        if (failures.AddOrUpdate(worker, failed ? 1 : 0, (_, n) => failed ? n + 1 : 0) >= 5)
            updater.SetPassive(cluster, worker, DestinationHealth.Unhealthy, TimeSpan.FromSeconds(30));
    }
}
#endregion

public static class YarpRecipes
{
    public static void Register(IServiceCollection services)
    {
        services.
            #region circuit-breaker-yarp-registration
            AddSingleton<IPassiveHealthCheckPolicy, FiveErrors>()
            #endregion
            ;
    }
}
