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
            var response = await cluster.SendAsync(servers[0], request);
            await app.ReplyAsync(request, response.Value);
        }
    }
}
