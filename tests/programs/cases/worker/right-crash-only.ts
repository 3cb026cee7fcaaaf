// Catches nothing, and counts deliveries before the work.
export async function worker({ queue, photos, album }) {
  while (true) {
    const job = await queue.receive();
    if (job.deliveryCount > 5) {
      await queue.deadLetter(job, 'too many deliveries');
      continue;
    }
    const thumbnail = await photos.resize(job);
    await album.save(thumbnail, job.id);
    await queue.delete(job);
  }
}
