// Shares one variable between two loops.
export async function worker({ queue, photos, album }) {
  let job;
  async function consume() {
    while (true) {
      job = await queue.receive();
      try {
        const thumbnail = await photos.resize(job);
        await album.save(thumbnail, job.id);
        await queue.delete(job);
      } catch (error) {
        if (error.name === 'ResizeFailed' && job.deliveryCount >= 4) await queue.deadLetter(job, error.message);
        else await queue.release(job, Math.min(1000 * 2 ** job.deliveryCount, 20000));
      }
    }
  }
  await Promise.all([consume(), consume()]);
}
