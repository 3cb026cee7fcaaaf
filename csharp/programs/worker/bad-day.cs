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
            try
            {
                await ProcessAsync(job);
            }
            catch (Exception e)
            {
                // The queue will deliver the job again.
                Console.WriteLine(e.Message);
            }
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
        catch (ServiceException e)
            when (e.Code == "ReceiptExpired")
        {
            Console.WriteLine($"Job {job.Id} is not ours.");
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
        e is ServiceException { Code: "ResizeFailed" }
        && job.DeliveryCount >= MaxDeliveries;

    private static TimeSpan GetBackoff(Job job)
    {
        var seconds = Math.Pow(2, job.DeliveryCount);
        return TimeSpan.FromSeconds(Math.Min(seconds, 20));
    }
}
