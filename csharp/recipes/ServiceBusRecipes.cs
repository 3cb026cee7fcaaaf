using Azure.Messaging.ServiceBus;

namespace Recipes;

public abstract class ServiceBusRecipes(ServiceBusClient client, ServiceBusSender sender, ILogger log)
{
    protected abstract Task DoWorkAsync(string job);

    public async Task AckAfterWorkAsync()
    {
        #region ack-after-work-service-bus
        var processor = client.CreateProcessor("jobs",
            new ServiceBusProcessorOptions { AutoCompleteMessages = false });
        processor.ProcessMessageAsync += async args =>
        {
            await DoWorkAsync(args.Message.Body.ToString());
            await args.CompleteMessageAsync(args.Message);
        };
        processor.ProcessErrorAsync += args => { log.LogError(args.Exception, "Job failed"); return Task.CompletedTask; };
        await processor.StartProcessingAsync();
        #endregion
    }

    public void RenewLock()
    {
        #region renew-lock-service-bus
        var options = new ServiceBusProcessorOptions
        {
            MaxAutoLockRenewalDuration = TimeSpan.FromMinutes(30), // longer than your slowest job
            PrefetchCount = 0,
            MaxConcurrentCalls = 4,
        };
        var processor = client.CreateProcessor("jobs", options);
        #endregion
    }

    public async Task DelayRedeliveryAsync(ProcessMessageEventArgs args)
    {
        #region delayed-redelivery-service-bus
        var attempt = args.Message.ApplicationProperties.TryGetValue("attempt", out var last) ? (int)last + 1 : 1;
        if (attempt > 5) { await args.DeadLetterMessageAsync(args.Message, "TooManyAttempts"); return; }
        var copy = new ServiceBusMessage(args.Message)
        {
            MessageId = Guid.NewGuid().ToString(),
            ScheduledEnqueueTime = DateTimeOffset.UtcNow.AddSeconds(Random.Shared.Next(1, 10 << attempt)),
        };
        copy.ApplicationProperties["attempt"] = attempt;
        await sender.SendMessageAsync(copy);
        await args.CompleteMessageAsync(args.Message);
        #endregion
    }

    public async Task RedriveAsync()
    {
        #region redrive
        await using var dead = client.CreateReceiver("jobs",
            new ServiceBusReceiverOptions { SubQueue = SubQueue.DeadLetter });
        for (var i = 0; i < 100 && await dead.ReceiveMessageAsync(TimeSpan.FromSeconds(5)) is { } message; i++)
        {
            var copy = new ServiceBusMessage(message) { MessageId = Guid.NewGuid().ToString() };
            copy.ApplicationProperties.Remove("attempt"); // reset your own retry counter, if you keep one
            await sender.SendMessageAsync(copy);
            await dead.CompleteMessageAsync(message);
            await Task.Delay(200); // at most 5 jobs/s
        }
        #endregion
    }
}
