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
        while (true)
        {
            await locks.RenewAsync(lease);
            var job = await jobs.NextAsync();
            var plan = await jobs.PlanAsync(job);
            await storage.WriteAsync(plan);
        }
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
}
