using System.ComponentModel.DataAnnotations;
using Microsoft.EntityFrameworkCore;

namespace Recipes;

/// <summary>The learner's database, as the recipes assume it.</summary>
public class AppDb(DbContextOptions<AppDb> options) : DbContext(options)
{
    public DbSet<Photo> Photos => Set<Photo>();
    public DbSet<Thumbnail> Thumbnails => Set<Thumbnail>();
    public DbSet<Job> Jobs => Set<Job>();
    public DbSet<Assignment> Assignments => Set<Assignment>();
    public DbSet<OutboxEntry> Outbox => Set<OutboxEntry>();
    public DbSet<InboxEntry> Inbox => Set<InboxEntry>();
    public DbSet<StoredOffset> Offsets => Set<StoredOffset>();
}

public class Photo
{
    public int Id { get; set; }
    public int Likes { get; set; }
    [ConcurrencyCheck] public int Version { get; set; }
}

public class AzureSqlPhoto
{
    #region version-check-row-version
    [Timestamp] public byte[]? Version { get; set; }
    #endregion
}

public class Thumbnail
{
    public int Id { get; set; }
}

public class Job
{
    public int Id { get; set; }
    public required string Status { get; set; }
}

public class Assignment
{
    public int Id { get; set; }
    public required string Worker { get; set; }
    public long Token { get; set; }
}

public class OutboxEntry
{
    public Guid Id { get; set; }
    public required string Body { get; set; }
}

public class InboxEntry
{
    public Guid Id { get; set; }
}

[PrimaryKey(nameof(Group), nameof(Topic), nameof(Part))]
public class StoredOffset
{
    public required string Group { get; set; }
    public required string Topic { get; set; }
    public int Part { get; set; }
    public long Last { get; set; }
}
