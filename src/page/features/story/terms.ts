/** The technical words of stories, as patterns, by the glossary's term or the id of the concept that defines them. */
export const TERM_PATTERNS: { readonly [name: string]: string } = {
  album: 'album',
  'auto-scaling': 'autoscaling',
  backlog: 'backlog',
  backpressure: 'backpressure',
  'circuit-breakers': 'circuit breaker',
  'claim timeout': 'claim timeout',
  'client-sessions': 'session(?! timeout)',
  'dead-letter queue': 'dead[- ]letter(?:s| queue| topic)?',
  downtime: 'downtime',
  duplicate: 'duplicates?',
  'election timeout': 'election timeout',
  'exponential-backoff': 'backoff',
  'fencing token': 'fencing(?: tokens?)?',
  frozen: 'frozen?|freezing',
  'health-checks': 'health checks?',
  heartbeats: 'heartbeats?',
  idempotency: 'idempoten(?:t|cy)',
  inbox: 'inbox',
  'isolation-levels': 'repeatable read',
  lag: 'lagging records?|lag',
  'least outstanding requests': 'least outstanding requests',
  leases: 'leases?',
  'load shedding': 'load shedding',
  'lost-update': 'lost likes?',
  'network partition': 'network partition',
  'optimistic-concurrency': 'conditional write|version check',
  'orphaned job': 'orphaned jobs?',
  'out-of-order write': 'out-of-order writes?',
  outbox: 'outbox',
  'partition (of a topic)': 'partitions?(?= \\d)',
  'poison message': 'poison message|poisoning',
  quorum: 'quorum',
  rebalance: 'rebalanc(?:e|ing)',
  relay: 'relay',
  'retry-budgets': 'retry budget',
  'round robin': 'round robin',
  'row-locks': 'skip locked|for update',
  'shared queue': 'shared queue',
  'stale read': 'stale reads?',
  timeout: 'timeouts',
  'unanswered request': 'unanswered requests?',
  'visibility timeout': 'visibility timeout',
  'work-stealing': 'work stealing',
};

const NAMES = Object.keys(TERM_PATTERNS);
const ANY_TERM = new RegExp(`\\b(?:${NAMES.map((name) => `(${TERM_PATTERNS[name]})`).join('|')})\\b`, 'gi');

export type TextPart = { readonly words: string; readonly term?: string };

/** Splits a text at its terms. Only a term's first use is marked, counting those in an earlier text. */
export function splitTerms(text: string, earlier = ''): readonly TextPart[] {
  const known = earlier === '' ? [] : splitTerms(earlier);
  const parts: TextPart[] = [];
  let end = 0;
  for (const match of text.matchAll(ANY_TERM)) {
    const term = NAMES[match.slice(1).findIndex((group) => group !== undefined)]!;
    if ([...known, ...parts].some((part) => part.term === term)) continue;
    parts.push({ words: text.slice(end, match.index) }, { words: match[0], term });
    end = match.index + match[0].length;
  }
  return [...parts, { words: text.slice(end) }];
}
