// Keeps extending a job that it has left to the visibility timeout.
export async function worker({ queue, photos, album }) {
  while (true) {
    const job = await queue.receive();
    const timer = setInterval(() => queue.extend(job).catch(() => {}), 4000);
    try {
      const thumbnail = await photos.resize(job);
      await album.save(thumbnail, job.id);
      await queue.delete(job);
    } catch (error) {
      if (error.name === 'Timeout') continue;
      if (error.name === 'ResizeFailed' && job.deliveryCount >= 4) await queue.deadLetter(job, error.message);
      else await queue.release(job, Math.min(1000 * 2 ** job.deliveryCount, 20000));
    }
    clearInterval(timer);
  }
}
