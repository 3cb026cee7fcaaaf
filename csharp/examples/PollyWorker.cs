// A worker that retries and times out with Polly 8. Copy it into an empty folder, and run:
//
//     lockstep build worker PollyWorker.cs    (reports that Polly is missing)
//     dotnet add package Polly.Core
//     lockstep build worker PollyWorker.cs
using Polly;
using Polly.Retry;
using Polly.Timeout;

class Worker(QueueClient queue, PhotoClient photos, AlbumClient album, TimeProvider time)
{
    private const int MaxDeliveries = 3;

    // TimeProvider puts Polly's delays and timeouts on the simulated clock, and Randomizer seeds its jitter.
    private readonly ResiliencePipeline _pipeline = new ResiliencePipelineBuilder { TimeProvider = time }
        .AddRetry(new RetryStrategyOptions
        {
            // One quick retry fits into the visibility timeout. The queue handles longer delays, such as in an outage.
            ShouldHandle = new PredicateBuilder()
                .Handle<TimeoutRejectedException>()
                .Handle<ServiceException>(error => error.Code == "ResizeFailed"),
            MaxRetryAttempts = 1,
            Delay = TimeSpan.FromMilliseconds(300),
            UseJitter = true,
            Randomizer = Random.Shared.NextDouble,
        })
        .AddTimeout(TimeSpan.FromSeconds(4))
        .Build();

    public async Task RunAsync()
    {
        while (true)
        {
            var job = await queue.ReceiveAsync();
            try
            {
                await HandleAsync(job);
            }
            catch (Exception error) when (error is ServiceException or TimeoutException)
            {
                Console.WriteLine($"The queue didn't confirm job {job.Id}: {error.Message}");
            }
        }
    }

    private async Task HandleAsync(Job job)
    {
        try
        {
            var thumbnail = await _pipeline.ExecuteAsync(async ct => await photos.ResizeAsync(job, ct));
            await _pipeline.ExecuteAsync(async ct => await album.SaveAsync(thumbnail, key: $"{job.Id}", ct));
        }
        catch (ServiceException error) when (error.Code == "ResizeFailed" && job.DeliveryCount >= MaxDeliveries)
        {
            await queue.DeadLetterAsync(job, error.Message);
            return;
        }
        catch (Exception error) when (error is ServiceException or TimeoutRejectedException)
        {
            var seconds = Math.Min(Math.Pow(2, job.DeliveryCount), 20);
            await queue.ReleaseAsync(job, TimeSpan.FromSeconds(seconds));
            return;
        }

        await queue.DeleteAsync(job);
    }
}
