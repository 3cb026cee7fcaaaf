import { splitIdentifier } from './eventTypes.ts';

/** What a queue did with a job that it gave up: it `kept` it, as in a dead set, or `discarded` it. */
export type Disposal = 'kept' | 'discarded';

const KEPT_STATUS = /\b(?:dead|deadletter(?:ed)?|dlq|buried|poison(?:ed)?)\b/;
const DISCARDED_STATUS = /\b(?:discarded|dropped|cancell?ed|revoked)\b|^deleted$/;

/** What a status or an event's name says, such as `dead_lettered`. What follows a colon is the error's own text. */
export function parseDisposalStatus(status: string): Disposal | undefined {
  const words = splitIdentifier(status.slice(0, 100).split(': ', 1)[0]!).join(' ');
  if (KEPT_STATUS.test(words)) return 'kept';
  return DISCARDED_STATUS.test(words) ? 'discarded' : undefined;
}

/** MassTransit's `MOVE` and `SKIP` put a message in another queue. An error about a dead-letter queue moves nothing there. */
const KEPT_PHRASE =
  /(?<!\b(?:fail\w*|error|not|n['’]t|never)(?: \w{1,5})? )\b(?:(?:mov(?:ed|ing)|sen(?:t|ding)|add(?:ed|ing)) [^:]{0,120}?\b(?:dead[ _-]?(?:letter|set)|DLQ)|dead[ -]?lettered\b)|\bMOVE \S+ \S+ \S+_error\b|\bSKIP \w+:\/\/|Moving message to queue '\S+-poison'/i;
/** It must be the job that is discarded, and not something that the job works on. */
export const DISCARDED_PHRASE =
  /\bDiscard(?:ing|ed) (?:(?:[a-z]+ )?(?:job|task|message)\b|[A-Z][\w:]{0,200} (?:\(Job ID|due to a))|\bignored and discarded\b/;

/** What a worker's line says about the job that it names. */
export function parseDisposalLine(text: string): Disposal | undefined {
  if (KEPT_PHRASE.test(text)) return 'kept';
  return DISCARDED_PHRASE.test(text) ? 'discarded' : undefined;
}
