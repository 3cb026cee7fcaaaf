internal sealed class Worker(
    QueueClient queue,
    PhotoClient photos,
    AlbumClient album,
    TimeProvider time)
{
    public async Task RunAsync()
    {
        while (true)
        {
            var job = await queue.ReceiveAsync();
            var thumbnail = await photos.ResizeAsync(job);
            await album.SaveAsync(thumbnail);
            await queue.DeleteAsync(job);
        }
    }
}
