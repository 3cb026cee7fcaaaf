// Never closes its circuit breaker.
export async function worker({ queue, photos, album }) {
  let refusals = 0;
  while (true) {
    while (refusals >= 5) await sleep(5000);
    const job = await queue.receive();
    try {
      const thumbnail = await photos.resize(job);
      await album.save(thumbnail, job.id);
      await queue.delete(job);
      refusals = 0;
    } catch (error) {
      if (error.name === 'Unavailable') refusals++;
      if (error.name === 'ResizeFailed' && job.deliveryCount >= 4) await queue.deadLetter(job, error.message);
      else await queue.release(job, Math.min(1000 * 2 ** job.deliveryCount, 20000));
    }
  }
}
