// Deletes the job after its last try to save.
export async function worker({ queue, photos, album }) {
  while (true) {
    const job = await queue.receive();
    try {
      const thumbnail = await photos.resize(job);
      for (let i = 0; i < 3; i++) {
        try {
          await album.save(thumbnail, job.id);
          break;
        } catch {
          await queue.extend(job);
        }
      }
      await queue.delete(job);
    } catch (error) {
      if (error.name === 'ResizeFailed' && job.deliveryCount >= 4) await queue.deadLetter(job, error.message);
      else await queue.release(job, Math.min(1000 * 2 ** job.deliveryCount, 20000));
    }
  }
}
