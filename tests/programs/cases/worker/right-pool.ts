// Keeps up to three jobs open.
export async function worker({ queue, photos, album }) {
  const open = new Set();
  async function handle(job) {
    try {
      const thumbnail = await photos.resize(job);
      await album.save(thumbnail, job.id);
      await queue.delete(job);
    } catch (error) {
      if (error.name === 'ResizeFailed' && job.deliveryCount >= 4) await queue.deadLetter(job, error.message);
      else await queue.release(job, Math.min(1000 * 2 ** job.deliveryCount, 20000));
    }
  }
  while (true) {
    if (open.size >= 3) await Promise.race(open);
    const job = await queue.receive();
    const task = handle(job)
      .catch(console.error)
      .finally(() => open.delete(task));
    open.add(task);
  }
}
