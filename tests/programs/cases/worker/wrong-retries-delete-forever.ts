// Retries a delete whose receipt has expired.
export async function worker({ queue, photos, album }) {
  while (true) {
    const job = await queue.receive();
    try {
      const thumbnail = await photos.resize(job);
      await album.save(thumbnail, job.id);
      while (
        await queue.delete(job).then(
          () => false,
          () => true,
        )
      )
        await sleep(1000);
    } catch (error) {
      if (error.name === 'ResizeFailed' && job.deliveryCount >= 4) await queue.deadLetter(job, error.message);
      else await queue.release(job, Math.min(1000 * 2 ** job.deliveryCount, 20000));
    }
  }
}
