internal sealed class Coordinator(
    LockClient locks,
    JobClient jobs,
    StorageClient storage,
    TimeProvider time)
{
    private readonly TimeSpan _ttl = TimeSpan.FromSeconds(9);

    // A lease counts from the request, not from the reply.
    private long _leaseStart;

    public async Task RunAsync()
    {
        var lease = await AcquireAsync();
        await LeadAsync(lease);
    }

    private async Task<Lease> AcquireAsync()
    {
        while (true)
        {
            var sentAt = time.GetTimestamp();
            var lease = await locks.TryAcquireAsync(_ttl);
            if (lease is not null)
            {
                Volatile.Write(ref _leaseStart, sentAt);
                return lease;
            }

            await Task.Delay(_ttl / 3, time);
        }
    }

    private async Task LeadAsync(Lease lease)
    {
        using var stop = new CancellationTokenSource();
        var renewal = KeepRenewingAsync(lease, stop.Token);
        var work = AssignJobsAsync(stop.Token);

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
                var sentAt = time.GetTimestamp();
                await locks.RenewAsync(lease, ct);
                Volatile.Write(ref _leaseStart, sentAt);
            }
            catch (Exception e) when (IsCallFailure(e))
            {
                Console.WriteLine($"Renewal: {e.Message}");
            }
        }
    }

    private async Task AssignJobsAsync(CancellationToken ct)
    {
        while (true)
        {
            var job = await jobs.NextAsync(ct);
            var plan = await jobs.PlanAsync(job, ct);
            if (IsPastDeadline())
            {
                continue;
            }

            await storage.WriteAsync(plan, ct: ct);
        }
    }

    // The margin leaves time for a write to arrive.
    private bool IsPastDeadline()
    {
        var margin = TimeSpan.FromSeconds(2);
        var start = Volatile.Read(ref _leaseStart);
        return time.GetElapsedTime(start) > _ttl - margin;
    }

    private static bool IsCallFailure(Exception e) =>
        e is ServiceException or TimeoutException;
}
