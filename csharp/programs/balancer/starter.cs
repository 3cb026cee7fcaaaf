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
            await HandleAsync(request);
        }
    }

    // Never throws: one request must not end the loop.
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
        var worker = workers[0];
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
