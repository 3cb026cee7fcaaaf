import { type Outcome, total } from '#worlds/common/picture/outcome.ts';
import type { PlaygroundAlarm } from '#worlds/common/picture/playground.ts';

/* One outcome of each sort, for table tests. Each reads as "3 jobs lost". */

/** By outcome id. `old` is how many of the lost jobs were under way, and `split` and `stalled` raise the two states. */
export type Values = { readonly [id: string]: number | undefined };

const column = (kind: Outcome['kind'], id: string): Outcome => total(kind, id, id, 'job', id);

export const DONE = column('done', 'done');
export const LOST: Outcome = {
  ...column('failed', 'lost'),
  leftovers: { entryKinds: [], count: ({ fold }) => fold<Values>('values').old ?? 0 },
};
export const BACKLOG: Outcome = { ...column('waiting', 'backlog'), limit: 10, describe: (count) => `${count} waiting` };
export const WAIT: Outcome = {
  id: 'wait',
  label: 'wait',
  noun: 'wait',
  kind: 'waiting',
  limit: 100,
  step: 10,
  unit: 'ms',
  describe: (ms) => `A wait of ${ms} ms`,
};
export const TWICE: Outcome = { ...column('wrong', 'twice'), causeId: 'lost', isRare: true };
export const REFUSED = column('refused', 'refused');
export const LATE: Outcome = { ...column('failed', 'late'), isOverload: true };
export const PARKED: Outcome = {
  ...column('failed', 'parked'),
  describeRemaining: (count) => `${count} still parked.`,
};
export const MOVED = column('internal', 'moved');
export const OUTCOMES = [DONE, LOST, BACKLOG, WAIT, TWICE, REFUSED, LATE, PARKED, MOVED];

const state = (metricId: string, text: string): PlaygroundAlarm => ({
  metricId,
  when: { kind: 'atLeast', threshold: 1 },
  describe: () => text,
  findSubject: () => ({ kind: 'address', id: 'worker-1' }),
});

export const SPLIT: PlaygroundAlarm = { ...state('split', 'Two leaders.'), outcomeId: 'moved' };
export const STALLED: PlaygroundAlarm = { ...state('stalled', 'The queue is down.'), isOutage: () => true };

export const toSample = (values: Values, atMicros = 0) => ({
  atMicros,
  values: new Map(OUTCOMES.map(({ id }) => [id, values[id] ?? 0])),
  leftovers: new Map([['lost', values.old ?? 0]]),
  states: [SPLIT, STALLED].filter(({ metricId }) => values[metricId!]),
});
