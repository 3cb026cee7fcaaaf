internal sealed class Balancer(
    RequestListener requests,
    WorkerClient http,
    string[] workers,
    TimeProvider time)
{
    private const int MaxAttempts = 2;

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
        var tried = new List<string>();
        while (tried.Count < MaxAttempts)
        {
            var worker = _pool.Reserve(except: tried);
            if (worker is null)
            {
                return false;
            }

            if (await TrySendAsync(worker, request))
            {
                return true;
            }

            tried.Add(worker);
        }

        return false;
    }

    private async Task<bool> TrySendAsync(
        string worker, Request request)
    {
        try
        {
            var timeout = TimeSpan.FromSeconds(4);
            await http.SendAsync(worker, request, timeout);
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

    public string? Reserve(IEnumerable<string> except)
    {
        lock (_gate)
        {
            var worker = workers
                .Except(except)
                .MinBy(w => _openCalls[w]);
            if (worker is not null)
            {
                _openCalls[worker]++;
            }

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
