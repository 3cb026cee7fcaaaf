internal sealed class Worker(QueueClient queue, PhotoClient photos, AlbumClient album)
{
    public async Task RunAsync(CancellationToken ct)
    {
        while (true)
        {
            Job job = await queue.ReceiveAsync(ct: ct);
            try
            {
                await HandleAsync(job, ct);
            }
            catch (Exception e) when (e is ServiceException or TimeoutException)
            {
                Console.WriteLine(e.Message);
            }
        }
    }

    private async Task HandleAsync(Job job, CancellationToken ct)
    {
        try
        {
            if (job.DeliveryCount > 1)
            {
                await queue.ExtendAsync(job: job, duration: TimeSpan.FromSeconds(10), ct);
            }

            Thumbnail thumbnail = await photos.ResizeAsync(job: job, ct);
            if (thumbnail.Source != job.Receipt)
            {
                throw new InvalidOperationException("The thumbnail is of another delivery.");
            }

            await album.SaveAsync(thumbnail: thumbnail, key: $"job-{job.Id}", ct);
            await queue.DeleteAsync(job: job, ct);
        }
        catch (ServiceException e) when (e.Code == "ResizeFailed" && job.DeliveryCount >= 3)
        {
            await queue.DeadLetterAsync(job: job, reason: e.Message, ct);
        }
        catch (Exception e) when (e is ServiceException { Code: not "ReceiptExpired" } or TimeoutException)
        {
            var seconds = Math.Min(Math.Pow(2, job.DeliveryCount), 20);
            await queue.ReleaseAsync(job: job, delay: TimeSpan.FromSeconds(seconds), ct);
        }
    }
}
