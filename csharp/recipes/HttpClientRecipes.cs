using Grpc.Net.Client;
using Microsoft.Extensions.Http.Resilience;

namespace Recipes;

public class HttpClientRecipes(WebApplicationBuilder builder, IHttpClientFactory clients)
{
    public async Task ChargeAsync(string url, int orderId, object charge)
    {
        #region idempotency-key
        builder.Services.AddHttpClient("payments").AddStandardResilienceHandler(); // retries POST too
        // For each charge:
        using var request = new HttpRequestMessage(HttpMethod.Post, url) { Content = JsonContent.Create(charge) };
        request.Headers.Add("Idempotency-Key", $"order-{orderId}"); // the same in every retry
        using var response = await clients.CreateClient("payments").SendAsync(request);
        #endregion
    }

    public static void DisableUnsafeRetries(IHttpClientBuilder client)
    {
        client.AddStandardResilienceHandler(
            #region idempotency-key-no-retry
            o => o.Retry.DisableForUnsafeHttpMethods()
            #endregion
        );
    }

    public static void LimitConnectionAge()
    {
        #region connection-age
        var channel = GrpcChannel.ForAddress("http://workers:8080", new GrpcChannelOptions
        {
            HttpHandler = new SocketsHttpHandler { PooledConnectionLifetime = TimeSpan.FromMinutes(2) },
        });
        #endregion
    }
}
