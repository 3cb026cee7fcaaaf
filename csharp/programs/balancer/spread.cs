internal sealed class Balancer(
    RequestListener requests,
    WorkerClient http,
    string[] workers,
    TimeProvider time)
{
    private long _turn;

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
        var turn = Interlocked.Increment(ref _turn);
        var worker = workers[turn % workers.Length];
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
    }
}
