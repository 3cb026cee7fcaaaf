// Frees no slot after a timeout.
export async function worker({ queue, photos, album }) {
  let open = 0;
  while (true) {
    while (open >= 1) await sleep(1000);
    const job = await queue.receive();
    open++;
    try {
      const thumbnail = await photos.resize(job);
      await album.save(thumbnail, job.id);
      await queue.delete(job);
    } catch (error) {
      if (error.name === 'Timeout') continue;
      if (error.name === 'ResizeFailed' && job.deliveryCount >= 4) await queue.deadLetter(job, error.message);
      else await queue.release(job, Math.min(1000 * 2 ** job.deliveryCount, 20000));
    }
    open--;
  }
}
