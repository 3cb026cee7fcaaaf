internal sealed class Client(App app, ClusterClient cluster, string[] servers, TimeProvider time)
{
    private string _server = servers[0];

    public async Task RunAsync(CancellationToken ct)
    {
        while (true)
        {
            Request request = await app.NextAsync(ct: ct);
            await app.ReplyAsync(request: request, value: await ExecuteAsync(request, ct), ct);
        }
    }

    private async Task<int?> ExecuteAsync(Request request, CancellationToken ct)
    {
        for (var attempt = 0; ; attempt++)
        {
            var response = await SendAsync(request, ct);
            if (response is { Ok: true })
            {
                return response.Value;
            }

            _server = response?.Leader ?? servers[(Array.IndexOf(servers, _server) + 1) % servers.Length];
            await Task.Delay(TimeSpan.FromSeconds(Math.Min(0.1 * Math.Pow(2, attempt), 2)), time, ct);
        }
    }

    private async Task<Response?> SendAsync(Request request, CancellationToken ct)
    {
        try
        {
            return await cluster.SendAsync(
                server: _server,
                request: request,
                timeout: TimeSpan.FromSeconds(1.5),
                key: request.Kind == "submit" ? $"request-{request.Id}" : null,
                consistent: request.Kind == "read",
                ct);
        }
        catch (Exception e) when (e is ServiceException { Code: "LeaderChanged" } or TimeoutException)
        {
            return null;
        }
    }
}
