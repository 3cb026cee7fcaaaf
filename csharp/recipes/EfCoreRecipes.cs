using System.Data;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;

namespace Recipes;

public abstract class EfCoreRecipes(AppDb db)
{
    protected abstract Task DoWorkAsync(int id);

    protected abstract Task SendAsync(Guid id, string body);

    public async Task UpdateAtomicallyAsync(int id)
    {
        #region atomic-update
        await db.Photos
            .Where(p => p.Id == id)
            .ExecuteUpdateAsync(s => s.SetProperty(p => p.Likes, p => p.Likes + 1));
        #endregion
    }

    public async Task CheckVersionAsync(int id)
    {
        #region version-check
        // In Photo: [ConcurrencyCheck] public int Version { get; set; }
        for (var attempt = 1; ; attempt++)
        {
            var photo = await db.Photos.SingleAsync(p => p.Id == id);
            photo.Likes++;
            photo.Version++;
            try { await db.SaveChangesAsync(); break; }
            catch (DbUpdateConcurrencyException) when (attempt < 10) { db.ChangeTracker.Clear(); }
        }
        #endregion
    }

    public async Task UpdateInSnapshotAsync(int id)
    {
        #region snapshot
        // Needs EnableRetryOnFailure() in the provider's options.
        await db.Database.CreateExecutionStrategy().ExecuteAsync(async () =>
        {
            db.ChangeTracker.Clear();
            await using var transaction = await db.Database.BeginTransactionAsync(IsolationLevel.Snapshot);
            (await db.Photos.SingleAsync(p => p.Id == id)).Likes++;
            await db.SaveChangesAsync();
            await transaction.CommitAsync();
        });
        #endregion
    }

    public async Task ClaimAsync(int id)
    {
        #region claim
        var rows = await db.Jobs
            .Where(j => j.Id == id && j.Status == "new")
            .ExecuteUpdateAsync(s => s.SetProperty(j => j.Status, "taken"));
        if (rows == 1) await DoWorkAsync(id); // 0: another worker has it
        #endregion
    }

    public async Task SendThroughOutboxAsync(Photo photo, Job job)
    {
        #region outbox-ef-core
        db.Photos.Add(photo);
        db.Outbox.Add(new OutboxEntry { Id = Guid.CreateVersion7(), Body = JsonSerializer.Serialize(job) });
        await db.SaveChangesAsync(); // both rows, or neither

        // The relay: a BackgroundService runs this every second, with a DbContext of its own, and logs any exception.
        foreach (var entry in await db.Outbox.AsNoTracking().OrderBy(e => e.Id).Take(100).ToListAsync())
        {
            await SendAsync(entry.Id, entry.Body); // consumers deduplicate by this id
            await db.Outbox.Where(e => e.Id == entry.Id).ExecuteDeleteAsync();
        }
        #endregion
    }

    public async Task SaveWithInboxAsync(Guid jobId, Thumbnail thumbnail)
    {
        #region inbox
        db.Inbox.Add(new InboxEntry { Id = jobId }); // Id is the primary key
        db.Thumbnails.Add(thumbnail);                // the effect, in the same SaveChanges
        try { await db.SaveChangesAsync(); }
        catch (DbUpdateException)
        {
            db.ChangeTracker.Clear();
            if (!await db.Inbox.AnyAsync(e => e.Id == jobId)) throw; // some other error
            // A duplicate: acknowledge it, and do nothing else.
        }
        #endregion
    }

    public async Task WriteFencedAsync(int id, string worker, long token)
    {
        #region fencing-ef-core
        var rows = await db.Assignments
            .Where(a => a.Id == id && a.Token <= token)
            .ExecuteUpdateAsync(s => s.SetProperty(a => a.Worker, worker).SetProperty(a => a.Token, token));
        if (rows == 0) throw new InvalidOperationException("A newer leader has written this row. Step down.");
        #endregion
    }

    public async Task SaveWithOffsetAsync(string group, string topic, int part, long offset, Thumbnail thumbnail)
    {
        #region offsets-in-storage-ef-core
        // The partition's row must exist, and starts at -1.
        await using var transaction = await db.Database.BeginTransactionAsync();
        var rows = await db.Offsets
            .Where(o => o.Group == group && o.Topic == topic && o.Part == part && o.Last < offset)
            .ExecuteUpdateAsync(s => s.SetProperty(o => o.Last, offset));
        if (rows == 0) return; // a duplicate or a zombie
        db.Thumbnails.Add(thumbnail);
        await db.SaveChangesAsync();
        await transaction.CommitAsync();
        #endregion
    }
}
