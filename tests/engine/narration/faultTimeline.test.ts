import { expect, it } from 'vitest';
import {
  createFaultTimeline,
  findEndedFault,
  findRecovery,
  getActiveFaults,
  getRecoveryMicros,
} from '#engine/narration/timelineQueries.ts';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import { listFaultPeriods } from '#engine/simulation/metrics/faultTimeline.ts';

type Step = string | Partial<TraceEntry>;

/** An entry's id and time are its position, from 1. */
function record(steps: readonly Step[]) {
  const trace = steps.map((step, index): TraceEntry => {
    const defaults = { id: index + 1, atMicros: index + 1, kind: '', address: 'worker-1', causeId: 0, data: {} };
    return { ...defaults, ...(typeof step === 'string' ? { kind: step } : step) };
  });
  return { trace, timeline: createFaultTimeline(trace) };
}

const rule = (kind: string, id: string): Step => ({ kind, address: 'script', data: { id } });
const slowed = (factor: number): Step => ({ kind: 'slowed', data: { factor } });
const skewed = (ratePpm: number): Step => ({ kind: 'skewed', data: { ratePpm } });

it.each<[string, Step[], string]>([
  ['a crash ends with its own restart', ['crashed', { kind: 'restarted', address: 'worker-2' }, 'restarted'], '1-3'],
  ['a crash ends a pause', ['paused', 'crashed', 'restarted'], '1-2 2-3'],
  [
    'a crash ends an outage, a hang and a drain',
    ['outageBegan', 'diskHung', 'terminated', 'crashed'],
    '1-4 2-4 3-4 4-',
  ],
  ['a drain outlasts a pause', ['terminated', 'paused', 'resumed'], '1- 2-3'],
  ['a slowdown outlasts a crash', [slowed(5), 'crashed', 'restarted', slowed(2), slowed(1)], '1-4 2-3 4-5'],
  ['a correct clock is no fault', [skewed(500_000), skewed(1_000_000)], '1-2'],
  ['a new process has none of its predecessor’s faults', [slowed(5), 'crashed', 'left', 'started'], '1-3 2-3 3-4'],
  ['partitions heal separately', [rule('partitioned', 'a'), rule('partitioned', 'b'), rule('healed', 'b')], '1- 2-3'],
  ['a partition replaces one with its id', [rule('partitioned', 'a'), rule('partitioned', 'a')], '1-2 2-'],
])('%s', (_, steps, expected) => {
  const periods = listFaultPeriods(record(steps).timeline);
  expect(periods.map(({ start, end }) => `${start.id}-${end?.id ?? ''}`).join(' ')).toBe(expected);
});

it.each<[Step[], number | undefined]>([
  [['terminated', 'crashed', 'restarted'], 3],
  [['crashed', 'crashed', 'restarted'], 3],
  [['crashed', 'left'], undefined],
  [['crashed', 'left', 'started'], 3],
  [['paused', 'crashed', 'restarted'], 2],
])('the first fault of %j is over at %s', (steps, id) => {
  const { trace, timeline } = record(steps);
  expect(findRecovery(timeline, trace[0]!)?.id).toBe(id);
});

it('tells a clean shutdown from a later crash', () => {
  const stop = { kind: 'commanded', data: { command: { do: 'stop' } } };
  const { timeline } = record([stop, 'crashed', 'restarted', 'crashed']);
  expect(listFaultPeriods(timeline).map(({ isShutdown }) => isShutdown)).toEqual([true, false]);
});

it('keeps overlapping link failures apart, even if an id is reused', () => {
  const [cut, mend] = [(id: string) => rule('linkCut', id), (id: string) => rule('linkMended', id)];
  const { trace, timeline } = record([cut('a'), cut('b'), mend('a'), cut('a'), mend('a'), mend('b')]);
  const active = trace.map(({ id }) => getActiveFaults(timeline, ['linkCut'], id).map((fault) => fault.id));
  expect(active).toEqual([[1], [1, 2], [2], [2, 4], [2], []]);
  expect(findEndedFault(timeline, trace[4]!)?.id).toBe(4);
  expect(getRecoveryMicros(timeline, trace.slice(0, 2))).toBe(6);
});
