// Stops receiving for 30 s after three refusals.
export async function worker({ queue, photos, album }) {
  let refusals = 0;
  while (true) {
    if (refusals >= 3) await sleep(30000);
    const job = await queue.receive();
    try {
      const thumbnail = await photos.resize(job);
      await album.save(thumbnail, job.id);
      await queue.delete(job);
      refusals = 0;
    } catch (error) {
      if (error.name === 'Unavailable') refusals++;
      if (error.name === 'ResizeFailed' && job.deliveryCount >= 3) await queue.deadLetter(job);
      else await queue.release(job).catch(() => {});
    }
  }
}
