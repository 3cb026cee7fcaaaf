import type { Album, Clients, Job, Photos, Queue, Thumbnail } from './lockstep-worker.js';

export async function worker({ queue, photos, album }: Clients) {
  while (true) {
    const job = await queue.receive();
    await handle(job, queue, photos, album).catch(console.warn);
  }
}

async function handle(job: Job, queue: Queue, photos: Photos, album: Album) {
  try {
    if (job.deliveryCount > 1) await queue.extend(job, 10_000);
    const thumbnail: Thumbnail = await photos.resize(job);
    if (thumbnail.source !== job.receipt) throw new Error('The thumbnail is of another delivery.');
    await album.save(thumbnail, job.id);
    await queue.delete(job);
  } catch (error) {
    const { name, message } = error as Error;
    if (name === 'ReceiptExpired') return;
    if (name === 'ResizeFailed' && job.deliveryCount >= 3) await queue.deadLetter(job, message);
    else await queue.release(job, Math.min(1000 * 2 ** job.deliveryCount, 20_000));
  }
}
