export type JobEventType = 'arrived' | 'received' | 'delayed' | 'started' | 'done' | 'failed';

const KEYWORDS: readonly (readonly [JobEventType, string])[] = [
  [
    'arrived',
    'enqueued queued queueing queuing created arrived sent submitted published publish send pushed waiting pending available eingang eingegangen',
  ],
  // Ambiguous: received by a worker, or by the queue.
  ['received', 'received'],
  ['delayed', 'delayed scheduled'],
  [
    'started',
    'start started starting begin began processing active running executing dequeued picked reserved beginn begonnen gestartet läuft',
  ],
  [
    'done',
    'done ok success succeeded successful successfully complete completed finished processed ack acked acknowledged true erledigt erfolgreich fertig beendet unset status_code_ok passed',
  ],
  [
    'failed',
    'fail failed failure error errored exception raised retry retrying retried retryable discarded dead deadlettered dead_letter dead-letter rejected nack nacked timeout timedout timed_out timed aborted cancelled canceled false fehler fehlgeschlagen abgebrochen status_code_error err fatal killed revoked',
  ],
];
const EVENT_TYPE_BY_KEYWORD = new Map(
  KEYWORDS.flatMap(([type, words]) => words.split(' ').map((word) => [word, type])),
);

/** Statuses that carry no information: they occur between attempts, or after the end. */
const IGNORED_STATUS = /^(?:$|(?:null|none|unknown|awaiting|deleted|progress|stalled|counted)\b|n\/a$|-$|\\n$)/i;

/** Only the start of a line is examined, because some are very long. */
const MAX_SCANNED_LENGTH = 200;
const MAX_SCANNED_WORDS = 8;

/** A terminal word wins, even after "processing", unless it is an adjective: "retrying failed job 7". */
const TERMINAL_WORD = /^(?:done|finished|completed|succeeded|failed)(?! (?:job|task|message)s?\b)/;
/**
 * Words that count in any position. Others count only at the start: "invoice created" or "mail sent" may describe
 * finished work.
 */
const UNAMBIGUOUS_WORD = /^(?:enqueued|queued|started|starting|processing)$/;
/** Not a start: "unhandled exception while processing job 7". */
const FAILURE_DURING_WORK =
  /\b(?:exception|error) (?:\w+ ){0,3}processing\b|^\w+ing (?:error|failure|exception|timeout)$/;
/** Neither a success nor a failure: "completed with errors". */
const MIXED_OUTCOME = /\b(?:with (?!0 )(?:\w+ )?(?:errors?|failures?|exceptions?)|partially|unsuccessfully)\b/i;
const NEGATION = /^(?:not|never|no|without)$/;

/** The keyword need not be first: compare `Thumbnail 4711 failed, trying again` with `processing thumbnail 4711`. */
function classifySentence(sentence: string): JobEventType | undefined {
  const words = sentence
    .toLowerCase()
    .split(/[:,;(!]|\.(?:\s|$)/, 1)[0]!
    .split(/\s+/, MAX_SCANNED_WORDS);
  const negationIndex = words.findIndex((word) => NEGATION.test(word));
  const said = negationIndex < 0 ? words : words.slice(0, negationIndex);
  if (FAILURE_DURING_WORK.test(said.join(' '))) return 'failed';
  const over = said.find((_, index) => TERMINAL_WORD.test(words.slice(index).join(' ')));
  return (
    EVENT_TYPE_BY_KEYWORD.get(over ?? '') ??
    EVENT_TYPE_BY_KEYWORD.get(said[0] ?? '') ??
    EVENT_TYPE_BY_KEYWORD.get(said.find((word) => UNAMBIGUOUS_WORD.test(word)) ?? '')
  );
}

/** Classifies a status or message, ignoring a job prefix: `Task resize[4711] succeeded in 0.2s`, `completed.` */
export function parseEventType(text: string): JobEventType | 'nothing' | undefined {
  const said = text
    .slice(0, MAX_SCANNED_LENGTH)
    .normalize('NFKC')
    .replace(/^(?:task|job|message)\b(?:[ :.-]+\S+(?=\s))?[ :.-]+/i, '');
  if (IGNORED_STATUS.test(said)) return 'nothing';
  const type = classifySentence(said) ?? classifyIdentifier(said);
  return type === 'done' && MIXED_OUTCOME.test(said.replaceAll('_', ' ')) ? undefined : type;
}

/** The lower-case words of `job_failed`, `JobFailed` or `job.failed`. */
export const splitIdentifier = (text: string): readonly string[] =>
  text
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .match(/[a-z]+/g) ?? [];

/** Event names end in their verb: `thumbnail.failed`, `JobCompleted`. */
function classifyIdentifier(text: string): JobEventType | undefined {
  const words = /^[\w.:-]+$/.test(text) ? splitIdentifier(text) : [];
  const verb = words.at(-1) ?? '';
  if (words.length < 2 || words.some((word) => NEGATION.test(word))) return undefined;
  const type = EVENT_TYPE_BY_KEYWORD.get(verb);
  const isAboutJob = /^(?:job|task|message)$/.test(words.at(-2)!);
  return isAboutJob || TERMINAL_WORD.test(verb) || UNAMBIGUOUS_WORD.test(verb) ? type : undefined;
}

/**
 * Whether the values are events rather than final statuses. In a table of jobs, nearly all values are "done" or
 * "failed".
 */
export function looksLikeEvents(words: readonly string[]): boolean {
  const known = words.map(parseEventType).filter((type) => type !== undefined && type !== 'nothing');
  const ends = known.filter((type) => type === 'done' || type === 'failed').length;
  return known.length > 0 && ends <= 0.75 * known.length;
}
