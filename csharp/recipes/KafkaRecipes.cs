using Confluent.Kafka;

namespace Recipes;

public abstract class KafkaRecipes(string servers, string group)
{
    protected abstract Task ProcessAsync(Message<string, string> message);

    protected abstract long? LastOffset(TopicPartition partition);

    public async Task CommitAfterAsync(CancellationToken stopping)
    {
        #region commit-after
        var config = new ConsumerConfig { BootstrapServers = servers, GroupId = group,
            EnableAutoOffsetStore = false, AutoOffsetReset = AutoOffsetReset.Earliest };
        using var consumer = new ConsumerBuilder<string, string>(config).Build();
        consumer.Subscribe("photos");
        try {
            while (true) {
                var record = consumer.Consume(stopping);
                await ProcessAsync(record.Message);
                consumer.StoreOffset(record); // the background commit takes it from here
            }
        } finally { consumer.Close(); }
        #endregion
    }

    public static void SetMaxPollInterval(ConsumerConfig config)
    {
        #region max-poll
        config.MaxPollIntervalMs = 600_000; // longer than your slowest record, with its retries
        using var consumer = new ConsumerBuilder<string, string>(config).Build();
        #endregion
    }

    public static void UseStaticMembership(ConsumerConfig config)
    {
        #region static-membership-instance-id
        config.GroupInstanceId = Environment.MachineName; // a StatefulSet's pod keeps its name
        config.SessionTimeoutMs = 60_000;                 // longer than a restart
        #endregion
    }

    public static void UseCooperativeAssignor(ConsumerConfig config)
    {
        #region static-membership-cooperative
        config.PartitionAssignmentStrategy = PartitionAssignmentStrategy.CooperativeSticky;
        #endregion
    }

    public async Task RetryInTopicAsync(
        IConsumer<string, string> consumer,
        IProducer<string, string> producer,
        ConsumeResult<string, string> record,
        CancellationToken stopping)
    {
        #region retry-topic
        // Run a second consumer for photos-retry, so that its wait doesn't block photos.
        var isRetry = record.Topic == "photos-retry";
        var wait = record.Message.Timestamp.UtcDateTime.AddSeconds(30) - DateTime.UtcNow;
        if (isRetry && wait > TimeSpan.Zero) await Task.Delay(wait, stopping);
        try { await ProcessAsync(record.Message); }
        catch (Exception) when (!stopping.IsCancellationRequested) // an HttpClient timeout is a cancellation too
        {
            await producer.ProduceAsync(isRetry ? "photos-dlt" : "photos-retry",
                new() { Key = record.Message.Key, Value = record.Message.Value, Headers = record.Message.Headers });
        }
        consumer.StoreOffset(record);
        #endregion
    }

    public async Task ProduceWithKeyAsync(string photoId, string json)
    {
        #region partitions
        var config = new ProducerConfig { BootstrapServers = servers, EnableIdempotence = true,
            Partitioner = Partitioner.Murmur2Random }; // as in Java; for new topics only
        using var producer = new ProducerBuilder<string, string>(config).Build();
        await producer.ProduceAsync("photos", new() { Key = photoId, Value = json });
        #endregion
    }

    public void ResumeFromStoredOffsets(ConsumerConfig config)
    {
        #region offsets-in-storage-kafka
        using var consumer = new ConsumerBuilder<string, string>(config)
            .SetPartitionsAssignedHandler((_, partitions) => partitions.Select(p =>
                new TopicPartitionOffset(p, LastOffset(p) is long last ? new Offset(last + 1) : Offset.Unset)))
            .Build();
        #endregion
    }
}
