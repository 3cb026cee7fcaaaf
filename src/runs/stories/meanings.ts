import type { Outcome } from '#worlds/common/picture/outcome.ts';

/** What a harm is, by its noun, for a reader who sees only the summary. A noun that explains itself has no entry. */
const MEANINGS: { readonly [noun: string]: string } = {
  'dead letter': 'A dead letter is a job that was set aside, because its last attempt failed too.',
  downtime: 'Downtime is the time without a working leader.',
  duplicate: 'A duplicate is a job that took effect twice.',
  'failed upload': 'An upload fails when the producer gives up on reaching the queue.',
  'lagging record': 'A record lags until a consumer has processed it and saved its position.',
  'lost like': 'A like is lost when one app overwrites the count that another has just written.',
  'missing row': 'A row is missing when a worker gets a job whose upload isn’t in the database.',
  'orphaned job': 'An orphaned job is still marked as taken, but no app is working on it.',
  'out-of-order write': 'An out-of-order write comes from an old leader, after a new one has written.',
  'stale read': 'A stale read returns an old value, although a newer one was already confirmed.',
  timeout: 'A timeout is a client that gave up waiting for its job.',
  'unanswered request': 'Without an answer, a client can’t tell whether its request took effect.',
  'upload without a job': 'Such an upload is saved, but no worker will ever hear of it.',
};

export const findMeaning = ({ noun }: Outcome): string | undefined => MEANINGS[noun];
