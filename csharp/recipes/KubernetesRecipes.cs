using k8s;
using k8s.LeaderElection;
using k8s.LeaderElection.ResourceLock;

namespace Recipes;

public abstract class KubernetesRecipes(IKubernetes kubernetes, ILogger log)
{
    protected abstract Task LeadAsync(CancellationToken cancellationToken);

    public async Task ElectAsync(CancellationToken stopping)
    {
        #region lease
        var leaseLock = new LeaseLock(kubernetes, "default", "scheduler", Environment.MachineName);
        using var elector = new LeaderElector(new LeaderElectionConfig(leaseLock)); // 15 s, 10 s, 2 s
        using var leading = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        var work = Task.CompletedTask;
        elector.OnStartedLeading += () => work = Task.Run(async () =>
            { try { await LeadAsync(leading.Token); } finally { leading.Cancel(); } });
        elector.OnStoppedLeading += leading.Cancel;
        elector.OnError += e => log.LogWarning(e, "Lease call failed");
        try { await elector.RunUntilLeadershipLostAsync(leading.Token); } catch (OperationCanceledException) { }
        try { await work; } catch (OperationCanceledException) { }
        // Now release the lease and exit. The restarted pod is a standby.
        #endregion
    }

    public static async Task ReleaseAsync(LeaseLock leaseLock)
    {
        #region release
        var record = await leaseLock.GetAsync(); // after the work has stopped
        if (record.HolderIdentity == leaseLock.Identity)
        {
            record.HolderIdentity = ""; // not null
            await leaseLock.UpdateAsync(record);
        }
        #endregion
    }

    public async Task ReadFencingTokenAsync()
    {
        #region fencing-kubernetes
        var reader = new LeaseLock(kubernetes, "default", "scheduler", Environment.MachineName);
        var lease = await reader.GetAsync();
        if (lease.HolderIdentity != reader.Identity) return;
        var token = lease.LeaderTransitions;
        #endregion
    }
}
