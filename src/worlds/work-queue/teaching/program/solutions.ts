import { edit } from '../../../common/programs/edits.ts';

/* Each program is a small edit of the solution before it, because a phone shows it as a diff. */

const inLoop = (body: string): string => `export async function worker({ queue, photos, album }) {
  while (true) {
    const job = await queue.receive();${body}
  }
}
`;

export const STARTER = inLoop(`
    await queue.delete(job);
    const thumbnail = await photos.resize(job);
    await album.save(thumbnail);`);

// ————— Failures —————

export const DELETE_LAST = inLoop(`
    const thumbnail = await photos.resize(job);
    await album.save(thumbnail);
    await queue.delete(job);`);

export const LOG_THE_ERROR = inLoop(`
    await queue.delete(job);
    try {
      const thumbnail = await photos.resize(job);
      await album.save(thumbnail);
    } catch (error) {
      console.log(error);
    }`);

export const DELETE_BEFORE_SAVE = inLoop(`
    const thumbnail = await photos.resize(job);
    await queue.delete(job);
    await album.save(thumbnail);`);

// ————— Poison —————

export const DEAD_LETTER = inLoop(`
    try {
      const thumbnail = await photos.resize(job);
      await album.save(thumbnail);
      await queue.delete(job);
    } catch (error) {
      if (job.deliveryCount >= 3) {
        await queue.deadLetter(job, error.message);
      } else {
        await queue.release(job);
      }
    }`);

export const GIVE_UP_AT_ONCE = edit(DEAD_LETTER, ['job.deliveryCount >= 3', "error.name === 'ResizeFailed'"]);

export const DELETE_POISON = edit(DEAD_LETTER, ['deadLetter(job, error.message)', 'delete(job)']);

// ————— Outage —————

const withBackoff = (code: string): string =>
  edit(code, [
    'await queue.release(job);',
    `const delayMs = 1000 * 2 ** job.deliveryCount;
        await queue.release(job, Math.min(delayMs, 20000));`,
  ]);

const OUTLAST_OUTAGE = edit(DEAD_LETTER, [
  'if (job.deliveryCount >= 3)',
  `const mayBePoison = error.name !== 'Unavailable';
      if (mayBePoison && job.deliveryCount >= 3)`,
]);

export const BACK_OFF = withBackoff(OUTLAST_OUTAGE);

export const GIVE_UP_IN_OUTAGE = withBackoff(DEAD_LETTER);

export const RETRY_EACH_SECOND = edit(OUTLAST_OUTAGE, ['release(job)', 'release(job, 1000)']);

// ————— Duplicates —————

export const IDEMPOTENT = edit(BACK_OFF, ['save(thumbnail)', 'save(thumbnail, job.id)']);

export const RANDOM_KEY = edit(BACK_OFF, ['save(thumbnail)', 'save(thumbnail, Math.random())']);

export const CHECK_THEN_SAVE = edit(BACK_OFF, [
  'await album.save',
  `await queue.extend(job);
      await album.save`,
]);

// ————— Bad day —————

const withGuard = (guard: string): string =>
  edit(IDEMPOTENT, [
    'const mayBePoison',
    `${guard}
      const mayBePoison`,
  ]);

export const CLASSIFY_ERRORS = edit(withGuard("if (error.name === 'ReceiptExpired') continue;"), [
  "!== 'Unavailable'",
  "=== 'ResizeFailed'",
]);

export const TIMEOUT_MEANS_SAVED = edit(IDEMPOTENT, ['job.id);', 'job.id).catch(console.log);']);

export const RETURN_AT_TIMEOUT = withGuard("if (error.name === 'Timeout') return;");
