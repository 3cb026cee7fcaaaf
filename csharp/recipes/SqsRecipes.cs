using Amazon.SQS;
using Amazon.SQS.Model;

namespace Recipes;

public abstract class SqsRecipes(IAmazonSQS sqs, string url, ILogger log)
{
    protected abstract Task DoWorkAsync(string job);

    public async Task AckAfterWorkAsync(CancellationToken stopping)
    {
        #region ack-after-work-sqs
        var request = new ReceiveMessageRequest { QueueUrl = url, MaxNumberOfMessages = 1, WaitTimeSeconds = 20 };
        while (!stopping.IsCancellationRequested)
            foreach (var message in (await sqs.ReceiveMessageAsync(request, stopping)).Messages ?? [])
                try
                {
                    await DoWorkAsync(message.Body);
                    await sqs.DeleteMessageAsync(url, message.ReceiptHandle);
                }
                catch (Exception e) { log.LogError(e, "Job failed. SQS will deliver it again."); }
        #endregion
    }

    public async Task RenewLockAsync(Message message)
    {
        #region renew-lock-sqs
        var work = Task.Run(() => DoWorkAsync(message.Body));
        while (await Task.WhenAny(work, Task.Delay(TimeSpan.FromSeconds(10))) != work)
            try { await sqs.ChangeMessageVisibilityAsync(url, message.ReceiptHandle, 30); } // 30 s from now
            catch (Exception e) { log.LogWarning(e, "Renewal failed"); }
        await work; // throws if the work failed
        await sqs.DeleteMessageAsync(url, message.ReceiptHandle);
        #endregion
    }

    public static void RequestReceiveCount(ReceiveMessageRequest request)
    {
        #region delayed-redelivery-sqs-request
        request.MessageSystemAttributeNames = ["ApproximateReceiveCount"]; // before you receive
        #endregion
    }

    public async Task DelayRedeliveryAsync(Message message)
    {
        #region delayed-redelivery-sqs-delay
        // When the work fails:
        var deliveries = int.Parse(message.Attributes["ApproximateReceiveCount"]);
        var seconds = Random.Shared.Next(1, 10 << Math.Min(deliveries, 6));
        await sqs.ChangeMessageVisibilityAsync(url, message.ReceiptHandle, seconds);
        #endregion
    }

    public async Task SendForTenantAsync(
        string standardQueueUrl, string body, string tenantId, CancellationToken cancellationToken)
    {
        #region fair-queue
        await sqs.SendMessageAsync(new SendMessageRequest
        {
            QueueUrl = standardQueueUrl,
            MessageBody = body,
            MessageGroupId = tenantId,
        }, cancellationToken);
        #endregion
    }
}
