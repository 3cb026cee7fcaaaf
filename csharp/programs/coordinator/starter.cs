internal sealed class Coordinator(
    LockClient locks,
    JobClient jobs,
    StorageClient storage,
    TimeProvider time)
{
    public async Task RunAsync()
    {
        while (true)
        {
            var job = await jobs.NextAsync();
            var plan = await jobs.PlanAsync(job);
            await storage.WriteAsync(plan);
        }
    }
}
