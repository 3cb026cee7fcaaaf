using MassTransit;
using Microsoft.EntityFrameworkCore;

namespace Recipes;

public record PhotoUploaded(int Id);

public class MassTransitRecipes(AppDb db, IPublishEndpoint publishEndpoint)
{
    public static void ConfigureBus(IBusRegistrationConfigurator x)
    {
        #region outbox-masstransit-bus
        x.AddEntityFrameworkOutbox<AppDb>(o => // inside AddMassTransit(x => …)
        {
            o.UsePostgres(); // Azure SQL: o.UseSqlServer()
            o.UseBusOutbox();
        });
        #endregion
    }

    public static void ConfigureModel(ModelBuilder modelBuilder)
    {
        #region outbox-masstransit-model
        modelBuilder.AddTransactionalOutboxEntities(); // in OnModelCreating; then add a migration
        #endregion
    }

    public async Task PublishAsync(Photo photo)
    {
        #region outbox-masstransit-publish
        db.Photos.Add(photo);
        await publishEndpoint.Publish(new PhotoUploaded(photo.Id)); // the scoped IPublishEndpoint, not IBus
        await db.SaveChangesAsync();
        #endregion
    }
}
