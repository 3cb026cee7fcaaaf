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
            await album.SaveAsync(thumbnail);
            await queue.DeleteAsync(job);
        }
        catch (Exception e) when (IsPoison(job))
        {
            await queue.DeadLetterAsync(job, e.Message);
        }
        catch (Exception e)
        {
            Console.WriteLine($"Job {job.Id}: {e.Message}");
            await queue.ReleaseAsync(job);
        }
    }

    private static bool IsPoison(Job job) =>
        job.DeliveryCount >= MaxDeliveries;
}
