import type { Limitation } from '#engine/simulation/scenarios/types.ts';

/** What the web app leaves out, and what real ones do instead. */
export const notModelled: readonly Limitation[] = [
  {
    what: 'Time is slowed, and the numbers are small: 16 requests a second, and six threads for each server.',
    real: 'A real server has hundreds of threads, and a call takes milliseconds. What matters is the rate times the time that a request holds its thread.',
  },
  {
    what: 'Each open query beyond two for each core slows new queries by 4%. That strength is our own choice.',
    real: 'How much a database slows down depends on its locks, memory and disks, so measure yours under load.',
  },
  {
    what: 'Users send new requests at the same rate, however badly the site works.',
    real: 'Some people leave, while others reload again and again.',
  },
  {
    what: 'An app server never runs out of processor time or memory, even with async waiting.',
    real: 'Each waiting request takes memory and a connection, and so does each thread.',
  },
  {
    what: 'An app server has no connection pool, so only its threads limit its queries.',
    real: 'Most database drivers have a pool, which is one more place where requests wait.',
  },
  {
    what: 'A crashed part goes silent, so a call to it waits for its timeout.',
    real: 'If only the process has crashed, its machine refuses the connection immediately.',
  },
  {
    what: 'Every photo is equally popular, and several views of a missing one each ask the database.',
    real: 'A few keys get most of the reads, and some caches let one request fetch a key for all the others.',
  },
  {
    what: 'A repeated upload makes a second job, and a repeated purchase pays twice. No meter counts that.',
    real: 'Both need an idempotency key.',
    seeAlso: [{ preset: 'exactly-once', label: 'A retried request' }],
  },
];
