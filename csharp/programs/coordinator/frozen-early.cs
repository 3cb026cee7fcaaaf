internal sealed class Coordinator(
    LockClient locks,
    JobClient jobs,
    StorageClient storage,
    TimeProvider time)
{
    private readonly TimeSpan _ttl = TimeSpan.FromSeconds(9);

    public async Task RunAsync()
    {
        var lease = await AcquireAsync();
        await LeadAsync(lease);
    }

    private async Task<Lease> AcquireAsync()
    {
        while (true)
        {
            var lease = await locks.TryAcquireAsync(_ttl);
            if (lease is not null)
            {
                return lease;
            }

            await Task.Delay(_ttl / 3, time);
        }
    }

    private async Task LeadAsync(Lease lease)
    {
        using var stop = new CancellationTokenSource();
        var renewal = KeepRenewingAsync(lease, stop.Token);
        var work = AssignJobsAsync(lease, stop.Token);

        // If one loop fails, stop the other, and rethrow.
        await Task.WhenAny(renewal, work);
        await stop.CancelAsync();
        await Task.WhenAll(renewal, work);
    }

    private async Task KeepRenewingAsync(
        Lease lease, CancellationToken ct)
    {
        using var timer = new PeriodicTimer(_ttl / 3, time);
        while (await timer.WaitForNextTickAsync(ct))
        {
            try
            {
                await locks.RenewAsync(lease, ct);
            }
            catch (Exception e) when (IsCallFailure(e))
            {
                Console.WriteLine($"Renewal: {e.Message}");
            }
        }
    }

    private async Task AssignJobsAsync(
        Lease lease, CancellationToken ct)
    {
        while (true)
        {
            var job = await jobs.NextAsync(ct);
            var plan = await jobs.PlanAsync(job, ct);
            await storage.WriteAsync(plan, lease.Token, ct);
        }
    }

    private static bool IsCallFailure(Exception e) =>
        e is ServiceException or TimeoutException;
}
