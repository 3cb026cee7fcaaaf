internal sealed class Balancer(RequestListener requests, WorkerClient http, string[] workers, TimeProvider time)
{
    private readonly Dictionary<string, int> _open = workers.ToDictionary(name => name, _ => 0);
    private readonly Dictionary<string, DateTimeOffset> _outUntil = [];

    public async Task RunAsync(CancellationToken ct)
    {
        while (true)
        {
            _ = ForwardAsync(await requests.NextAsync(ct: ct), ct);
        }
    }

    private async Task ForwardAsync(Request request, CancellationToken ct)
    {
        var tried = new List<string>();
        while (tried.Count < 2 && workers.Except(tried).Where(IsAvailable).MinBy(name => _open[name]) is { } worker)
        {
            _open[worker]++;
            try
            {
                await http.SendAsync(worker: worker, request: request, timeout: TimeSpan.FromSeconds(4), ct);
                return;
            }
            catch (Exception e) when (e is ServiceException { Code: "ServerError" } or TimeoutException)
            {
                Console.WriteLine($"{request.Id}: {e.Message}");
                _outUntil[worker] = time.GetUtcNow().AddSeconds(5);
                tried.Add(worker);
            }
            finally
            {
                _open[worker]--;
            }
        }

        await requests.RejectAsync(request: request, ct);
    }

    private bool IsAvailable(string worker) =>
        _open[worker] < 3 && _outUntil.GetValueOrDefault(worker) <= time.GetUtcNow();
}
