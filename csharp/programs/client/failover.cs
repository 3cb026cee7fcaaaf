internal sealed class Client(
    App app,
    ClusterClient cluster,
    string[] servers,
    TimeProvider time)
{
    private string _server = servers[0];

    public async Task RunAsync()
    {
        while (true)
        {
            var request = await app.NextAsync();
            var value = await ExecuteAsync(request);
            await app.ReplyAsync(request, value);
        }
    }

    private async Task<int?> ExecuteAsync(Request request)
    {
        for (var attempt = 0; ; attempt++)
        {
            var response = await SendAsync(request);
            if (response is { Ok: true })
            {
                return response.Value;
            }

            _server = response?.Leader ?? GetNextServer();
            await Task.Delay(GetBackoff(attempt), time);
        }
    }

    // Returns null if the outcome is unknown.
    private async Task<Response?> SendAsync(Request request)
    {
        try
        {
            return await cluster.SendAsync(
                _server,
                request,
                timeout: TimeSpan.FromSeconds(1.5));
        }
        catch (Exception e)
            when (e is ServiceException or TimeoutException)
        {
            Console.WriteLine($"{_server}: {e.Message}");
            return null;
        }
    }

    private string GetNextServer()
    {
        var index = Array.IndexOf(servers, _server);
        return servers[(index + 1) % servers.Length];
    }

    private static TimeSpan GetBackoff(int attempt)
    {
        var seconds = 0.1 * Math.Pow(2, attempt);
        return TimeSpan.FromSeconds(seconds);
    }
}
