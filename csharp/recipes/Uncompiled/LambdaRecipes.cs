using Amazon.Lambda.SQSEvents;

namespace Recipes;

public abstract class LambdaRecipes(ILogger log)
{
    protected abstract Task DoWorkAsync(string job);

    #region partial-batch
    public async Task<SQSBatchResponse> Handle(SQSEvent batch)
    {
        var response = new SQSBatchResponse();
        foreach (var message in batch.Records)
            try { await DoWorkAsync(message.Body); }
            catch (Exception e)
            {
                log.LogError(e, "Job failed");
                response.BatchItemFailures.Add(new() { ItemIdentifier = message.MessageId });
            }
        return response;
    }
    #endregion
}
