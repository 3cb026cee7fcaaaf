internal sealed class Coordinator(LockClient locks, JobClient jobs, StorageClient storage, TimeProvider time)
{
    private readonly TimeSpan _ttl = TimeSpan.FromSeconds(9);
    private long _leaseStart;

    public async Task RunAsync(CancellationToken ct)
    {
        while (true)
        {
            _leaseStart = time.GetTimestamp();
            Lease? lease = await locks.TryAcquireAsync(ttl: _ttl, ct);
            if (lease is not null)
            {
                await LeadAsync(lease);
                await locks.ReleaseAsync(lease: lease, ct);
            }

            await Task.Delay(_ttl / 3, time, ct);
        }
    }

    private async Task LeadAsync(Lease lease)
    {
        using var stop = new CancellationTokenSource();
        var ended = await Task.WhenAny(KeepRenewingAsync(lease, stop.Token), AssignJobsAsync(lease, stop.Token));
        Console.WriteLine($"Standby: {ended.Exception?.Message}");
        await stop.CancelAsync();
    }

    private async Task KeepRenewingAsync(Lease lease, CancellationToken ct)
    {
        using var timer = new PeriodicTimer(_ttl / 3, time);
        while (await timer.WaitForNextTickAsync(ct))
        {
            var sentAt = time.GetTimestamp();
            await locks.RenewAsync(lease: lease, ct);
            _leaseStart = sentAt;
        }
    }

    private async Task AssignJobsAsync(Lease lease, CancellationToken ct)
    {
        while (true)
        {
            Job job = await jobs.NextAsync(ct: ct);
            Plan plan = await jobs.PlanAsync(job: job, ct);
            if (plan.JobId != job.Id || string.IsNullOrEmpty(plan.Worker))
            {
                throw new InvalidOperationException("The plan does not fit the job.");
            }

            if (time.GetElapsedTime(_leaseStart) > _ttl - TimeSpan.FromSeconds(2))
            {
                return;
            }

            await storage.WriteAsync(plan: plan, fencingToken: lease.Token, ct);
        }
    }
}
