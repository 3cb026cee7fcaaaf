const inLoop = (body: string): string => `export async function worker({ queue, photos, album }) {
  while (true) {
    const job = await queue.receive();${body}
  }
}
`;

const withCatch = (onError: string, key = ''): string =>
  inLoop(`
    try {
      const thumbnail = await photos.resize(job);
      await album.save(thumbnail${key});
      await queue.delete(job);
    } catch (error) {${onError}
    }`);

export const STARTER = inLoop(`
    await queue.delete(job);
    const thumbnail = await photos.resize(job);
    await album.save(thumbnail);`);

export const RETRY = inLoop(`
    await queue.delete(job);
    while (true) {
      try {
        const thumbnail = await photos.resize(job);
        await album.save(thumbnail);
        break;
      } catch (error) {
        // Try again.
      }
    }`);

export const DELETE_LAST = withCatch(`
      await queue.release(job);`);

export const BACK_OFF = withCatch(`
      const delay = 1000 * 2 ** job.deliveryCount;
      await queue.release(job, Math.min(delay, 20000));`);

const GIVE_UP = `
      const isBroken = error.name === 'ResizeFailed';
      if (isBroken && job.deliveryCount >= 4) {
        await queue.deadLetter(job, error.message);
        continue;
      }
      const delay = 1000 * 2 ** job.deliveryCount;
      await queue.release(job, Math.min(delay, 20000));`;

export const DEAD_LETTER = withCatch(GIVE_UP);

export const IDEMPOTENT = withCatch(
  `
      if (error.name === 'ReceiptExpired') continue;${GIVE_UP}`,
  ', job.id',
);
