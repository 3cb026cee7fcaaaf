internal sealed class Client(
    App app,
    ClusterClient cluster,
    string[] servers,
    TimeProvider time)
{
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
        var response = await cluster.SendAsync(
            servers[0], request);
        return response.Value;
    }
}
