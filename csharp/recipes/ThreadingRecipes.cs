using System.Threading.Channels;
using System.Threading.RateLimiting;

namespace Recipes;

public abstract class ThreadingRecipes(ILogger log)
{
    protected abstract Task DoWorkAsync(string job);

    protected abstract Task CallStoreAsync(string job, CancellationToken cancellationToken);

    public async Task LimitRateAsync(string job, CancellationToken cancellationToken)
    {
        #region rate-limit
        // One limiter for the whole process: 2 calls/s on average.
        var limiter = new TokenBucketRateLimiter(new TokenBucketRateLimiterOptions
        {
            TokenLimit = 1,
            TokensPerPeriod = 1,
            ReplenishmentPeriod = TimeSpan.FromMilliseconds(500),
            QueueLimit = 20,
        });

        using var lease = await limiter.AcquireAsync(1, cancellationToken);
        if (!lease.IsAcquired) throw new InvalidOperationException("Too many calls are waiting.");
        await CallStoreAsync(job, cancellationToken);
        #endregion
    }

    public async Task ApplyBackpressureAsync(string job, CancellationToken stopping)
    {
        #region load-shedding-channel
        var jobs = Channel.CreateBounded<string>(100);
        var worker = Task.Run(async () =>
        {
            await foreach (var next in jobs.Reader.ReadAllAsync())
                try { await DoWorkAsync(next); } catch (Exception e) { log.LogError(e, "Job failed"); }
        });
        await jobs.Writer.WriteAsync(job, stopping); // waits while 100 jobs are queued
        #endregion
    }
}
