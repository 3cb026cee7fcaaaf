internal sealed class Worker(
    QueueClient queue,
    PhotoClient photos,
    AlbumClient album,
    TimeProvider time)
{
    private const int MaxDeliveries = 3;

    public async Task RunAsync()
    {
        while (true)
        {
            var job = await queue.ReceiveAsync();
            await ProcessAsync(job);
        }
    }

    private async Task ProcessAsync(Job job)
    {
        try
        {
            var thumbnail = await photos.ResizeAsync(job);
            var key = $"job-{job.Id}";
            await album.SaveAsync(thumbnail, key);
            await queue.DeleteAsync(job);
        }
        catch (Exception e) when (IsPoison(job, e))
        {
            await queue.DeadLetterAsync(job, e.Message);
        }
        catch (Exception e)
        {
            Console.WriteLine($"Job {job.Id}: {e.Message}");
            await queue.ReleaseAsync(job, GetBackoff(job));
        }
    }

    private static bool IsPoison(Job job, Exception e) =>
        e is not ServiceException { Code: "Unavailable" }
        && job.DeliveryCount >= MaxDeliveries;

    private static TimeSpan GetBackoff(Job job)
    {
        var seconds = Math.Pow(2, job.DeliveryCount);
        return TimeSpan.FromSeconds(Math.Min(seconds, 20));
    }
}
