// Runs one SQS recipe against an emulator on loopback, and prints a line for each event.
using Amazon.Runtime;
using Amazon.SQS;
using Amazon.SQS.Model;
using Microsoft.Extensions.Logging.Abstractions;
using Recipes;

if (args is not [var port, var url, var recipe]) throw new ArgumentException("Expected a port, a queue URL and a recipe.");

// Even with explicit credentials, the SDK reads other settings from the user's profile.
var missingFile = Path.Combine(AppContext.BaseDirectory, "no-profile");
Environment.SetEnvironmentVariable("AWS_CONFIG_FILE", missingFile);
Environment.SetEnvironmentVariable("AWS_SHARED_CREDENTIALS_FILE", missingFile);
Environment.SetEnvironmentVariable("AWS_EC2_METADATA_DISABLED", "true");

using var sqs = new AmazonSQSClient(new BasicAWSCredentials("dummy", "dummy"), new AmazonSQSConfig
{
    ServiceURL = $"http://127.0.0.1:{int.Parse(port)}",
    AuthenticationRegion = "us-east-1",
    DefaultConfigurationMode = DefaultConfigurationMode.Standard,
});
sqs.AfterResponseEvent += (_, e) =>
{
    var call = (WebServiceResponseEventArgs)e;
    if (call.Request is ChangeMessageVisibilityRequest change) Console.WriteLine($"visibility {change.VisibilityTimeout}");
    if (call.Response is DeleteMessageResponse) Console.WriteLine("deleted");
    if (call.Response is ReceiveMessageResponse { Messages: null or [] }) Console.WriteLine("empty");
};

var worker = new Worker(sqs, url);
var request = new ReceiveMessageRequest { QueueUrl = url };
switch (recipe)
{
    case "ack-after-work":
        await worker.AckAfterWorkAsync(CancellationToken.None);
        break;
    case "renew-lock":
        try { await worker.RenewLockAsync(await ReceiveAsync()); }
        catch (JobFailedException) { Console.WriteLine("threw"); }
        break;
    case "delayed-redelivery":
        SqsRecipes.RequestReceiveCount(request);
        await worker.DelayRedeliveryAsync(await ReceiveAsync());
        break;
    case "fair-queue":
        await worker.SendForTenantAsync(url, "job-1", "tenant-a", CancellationToken.None);
        break;
    default:
        throw new ArgumentException($"There is no SQS recipe {recipe}.");
}
Console.WriteLine("done");

async Task<Message> ReceiveAsync() => (await sqs.ReceiveMessageAsync(request)).Messages.Single();

class JobFailedException : Exception;

/// <summary>Works on each job until the test writes its outcome to the standard input.</summary>
class Worker(IAmazonSQS sqs, string url) : SqsRecipes(sqs, url, NullLogger.Instance)
{
    protected override async Task DoWorkAsync(string job)
    {
        Console.WriteLine($"started {job}");
        if (await Task.Run(Console.ReadLine) != "success") throw new JobFailedException();
    }
}
