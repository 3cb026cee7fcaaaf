internal sealed class Balancer(
    RequestListener requests,
    WorkerClient http,
    string[] workers,
    TimeProvider time)
{
    public async Task RunAsync()
    {
        while (true)
        {
            var request = await requests.NextAsync();
            await http.SendAsync(workers[0], request);
        }
    }
}
