internal sealed class Balancer(
    RequestListener requests,
    WorkerClient http,
    string[] workers,
    TimeProvider time)
{
    private readonly WorkerPool _pool = new(workers);

    public async Task RunAsync()
    {
        while (true)
        {
            var request = await requests.NextAsync();
            _ = HandleAsync(request);
        }
    }

    // Nothing awaits this task, so it logs its own errors.
    private async Task HandleAsync(Request request)
    {
        try
        {
            if (!await TryForwardAsync(request))
            {
                await requests.RejectAsync(request);
            }
        }
        catch (Exception e)
        {
            Console.WriteLine(e);
        }
    }

    private async Task<bool> TryForwardAsync(Request request)
    {
        var worker = _pool.Reserve();
        try
        {
            await http.SendAsync(worker, request);
            return true;
        }
        catch (Exception e)
            when (e is ServiceException or TimeoutException)
        {
            Console.WriteLine($"{worker}: {e.Message}");
            return false;
        }
        finally
        {
            _pool.Release(worker);
        }
    }
}

// Requests run concurrently, so a lock guards the state.
internal sealed class WorkerPool(string[] workers)
{
    private readonly object _gate = new();
    private readonly Dictionary<string, int> _openCalls =
        workers.ToDictionary(w => w, _ => 0);

    public string Reserve()
    {
        lock (_gate)
        {
            var worker = workers
                .OrderBy(w => _openCalls[w])
                .First();
            _openCalls[worker]++;
            return worker;
        }
    }

    public void Release(string worker)
    {
        lock (_gate)
        {
            _openCalls[worker]--;
        }
    }
}
