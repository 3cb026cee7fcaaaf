// Gives up only at exactly the third delivery, which an outage can use up.
export async function worker({ queue, photos, album }) {
  while (true) {
    const job = await queue.receive();
    try {
      const thumbnail = await photos.resize(job);
      await album.save(thumbnail, job.id);
      await queue.delete(job);
    } catch (error) {
      if (error.name === 'ResizeFailed' && job.deliveryCount === 3) await queue.deadLetter(job, error.message);
      else await queue.release(job, Math.min(1000 * 2 ** job.deliveryCount, 20000));
    }
  }
}
