using Azure.Core;
using Azure.Messaging.EventHubs;
using Azure.Storage.Blobs;

namespace Recipes;

public class EventHubsRecipes(string hubNamespace, string hubName, string consumerGroup, TokenCredential credential)
{
    public void SetLeaseExpiry(BlobContainerClient checkpointContainer)
    {
        #region partition-leases-expiry
        var processor = new EventProcessorClient(checkpointContainer, consumerGroup, hubNamespace, hubName, credential,
            new EventProcessorClientOptions
            {
                Identifier = Environment.MachineName, // stable, so a restarted processor gets its partitions back
                LoadBalancingUpdateInterval = TimeSpan.FromSeconds(10),
                PartitionOwnershipExpirationInterval = TimeSpan.FromSeconds(30),
            });
        #endregion
    }

    public static void RenewMoreOften()
    {
        #region partition-leases-renew
        var options = new EventProcessorClientOptions
        {
            LoadBalancingUpdateInterval = TimeSpan.FromSeconds(10), // the default is 30 s, in a lease of 2 min
        };
        #endregion
    }
}
