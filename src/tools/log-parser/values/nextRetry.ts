import type { NextRetry } from '#engine/simulation/log-evidence/nextRetry.ts';
import { splitIdentifier } from './eventTypes.ts';

const MAX_SCANNED_LENGTH = 300;
const toWords = (text: string): string => splitIdentifier(text.slice(0, MAX_SCANNED_LENGTH)).join(' ');

/** A worker's own statements. An error such as “try again later” or “max retries exceeded” may be a client's. */
const NO_RETRY_PHRASE = /\b(?:(?:not|won t|never) (?:be )?retr(?:y|ied|ying)|no (?:more )?retries|giving up|gave up)\b/;
const RETRY_PHRASE =
  /\b(?:will (?:be )?retr(?:y|ied)|retrying|trying again|retry scheduled|scheduled (?:for |a )?retry|next (?:retry|attempt))\b|^retry (?:in|at|attempt)\b/;
const NO_RETRY_STATUS =
  /\b(?:dead|deadlettered|dlq|discarded|exhausted|permanent(?:ly)?|non retryable|no retry|retry limit|retr(?:y|ies) exceeded)\b/;
const RETRY_STATUS = /\b(?:(?<!after |last |final )retry(?! failed)|retried|retryable|requeued|rescheduled|snoozed)\b/;

/** What an error message says about a retry. */
export function parseRetryMessage(message: string): NextRetry | undefined {
  const words = toWords(message);
  if (NO_RETRY_PHRASE.test(words)) return 'ruledOut';
  return RETRY_PHRASE.test(words) ? 'announced' : undefined;
}

/** What a status or an event's name says about a retry: `retryable`, `job.discarded`, `failed, will retry in 5 s`. */
export function parseRetryStatus(status: string): NextRetry | undefined {
  // What follows a colon is the error's own text.
  const words = toWords(status.split(': ', 1)[0]!);
  if (NO_RETRY_PHRASE.test(words) || NO_RETRY_STATUS.test(words)) return 'ruledOut';
  if (RETRY_STATUS.test(words)) return 'announced';
  return parseRetryMessage(status) ?? (/\bretry (?:in|at)\b/.test(toWords(status)) ? 'announced' : undefined);
}
