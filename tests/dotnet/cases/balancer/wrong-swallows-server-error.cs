// Neither retries nor rejects a request after a ServerError.
using System.Threading.Channels;

class Balancer(RequestListener requests, WorkerClient http, string[] workers, TimeProvider time)
{
    readonly Channel<Request> queue = Channel.CreateBounded<Request>(10);

    public async Task RunAsync()
    {
        foreach (var worker in workers) _ = PullAsync(worker);
        while (true) await AdmitAsync(await requests.NextAsync());
    }

    async Task AdmitAsync(Request request)
    {
        if (!queue.Writer.TryWrite(request)) await requests.RejectAsync(request);
    }

    async Task PullAsync(string worker)
    {
        await foreach (var request in queue.Reader.ReadAllAsync())
        {
            try { await http.SendAsync(worker, request, TimeSpan.FromSeconds(2.5)); }
            catch (Exception e)
            {
                if (e is TimeoutException) await AdmitAsync(request);
                await Task.Delay(TimeSpan.FromSeconds(5), time);
            }
        }
    }
}
