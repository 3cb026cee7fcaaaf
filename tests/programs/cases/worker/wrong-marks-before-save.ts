// Marks a job as saved before the save.
export async function worker({ queue, photos, album }) {
  const saved = new Set();
  while (true) {
    const job = await queue.receive();
    try {
      const thumbnail = await photos.resize(job);
      if (!saved.has(job.id)) {
        saved.add(job.id);
        await album.save(thumbnail, job.id);
      }
      await queue.delete(job);
    } catch (error) {
      if (error.name === 'ResizeFailed' && job.deliveryCount >= 4) await queue.deadLetter(job, error.message);
      else await queue.release(job, Math.min(1000 * 2 ** job.deliveryCount, 20000));
    }
  }
}
