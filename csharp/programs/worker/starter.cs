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
            await queue.DeleteAsync(job);
            var thumbnail = await photos.ResizeAsync(job);
            await album.SaveAsync(thumbnail);
        }
    }
}
