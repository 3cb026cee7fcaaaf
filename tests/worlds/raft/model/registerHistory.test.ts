import { expect, it } from 'vitest';
import { getHistoryVerdict } from '#engine/simulation/invariants/linearizability/index.ts';
import { linearizable } from '#worlds/raft/model/invariants/linearizable.ts';
import { createRandom } from '../../../support/playground/randomAction.ts';

/** `a:w1` and `a:r` begin request a. `a:1` answers it with a value, `a:ok` without one, and `a:?` gives it up. */
function toEntry(event: string, index: number) {
  const [name, what] = event.split(':') as [string, string];
  const create = (kind: string, data: object) => ({
    id: index + 1,
    atMicros: index,
    address: `client-${name}`,
    kind,
    data: { number: 1, ...data },
  });
  if (what === 'r') return create('operationInvoked', { operation: { op: 'read', key: 'x' } });
  if (what[0] === 'w')
    return create('operationInvoked', { operation: { op: 'write', key: 'x', value: Number(what.slice(1)) } });
  if (what === '?') return create('operationUnknown', {});
  return create('operationReturned', { status: 'ok', result: { value: what === 'ok' ? null : Number(what) } });
}

function check(events: string) {
  const state = events
    .split(' ')
    .map(toEntry)
    .reduce((before, entry) => linearizable.step(before, entry as never, undefined as never), linearizable.start);
  return { ...state, verdict: linearizable.verdict(state, undefined as never).kind };
}

const OUTAGE = Array.from({ length: 200 }, (_, index) => `z:w${100 + index} z:?`).join(' ');

it.each([
  ['a replaced value', 'a:w1 a:ok a:w2 a:ok b:r b:1', 1, 'broken'],
  ['no value after a write', 'a:w1 a:ok b:r b:ok', 1, 'broken'],
  ['a replaced value that only a read had confirmed', 'a:w1 a:? b:r b:1 a:w2 a:ok b:r b:1', 1, 'broken'],
  ['the new value after a stale read', 'a:w1 a:ok a:w2 a:ok b:r b:1 b:r b:2', 1, 'broken'],
  ['the old value during a write', 'a:w1 a:ok a:w2 b:r a:ok b:1', 0, 'kept'],
  ['either of two concurrent writes', 'a:w1 b:w2 a:ok b:ok c:r c:1', 0, 'kept'],
  ['both of two concurrent writes', 'a:w1 b:w2 a:ok b:ok c:r c:1 c:r c:2', 0, 'broken'],
  ['an abandoned write that took effect late', 'a:w1 a:? a:w2 a:ok b:r b:1', 0, 'kept'],
  ['a value that was written twice', 'a:w1 a:? a:w1 a:ok a:w2 a:ok b:r b:1', 0, 'unknown'],
])('judges a read of %s after a long outage, without a search', (_, events, staleReads, verdict) => {
  expect(check(`${OUTAGE} ${events}`)).toMatchObject({ search: undefined, registers: { staleReads }, verdict });
});

function createHistory(random: () => number, repeatsValues: boolean): string {
  const pick = (count: number) => Math.floor(random() * count);
  const open = new Map<number, string>();
  let writes = 0;
  const toValue = (nth: number) => (repeatsValues ? nth % 2 : nth);
  return Array.from({ length: 18 }, () => {
    const client = pick(3);
    const request = open.get(client);
    if (request === undefined) {
      open.set(client, random() < 0.5 ? 'r' : `w${toValue(++writes)}`);
      return `${client}:${open.get(client)}`;
    }
    open.delete(client);
    if (random() < 0.15) return `${client}:?`;
    const seen = writes - pick(3);
    return `${client}:${request === 'r' && seen > 0 ? toValue(seen) : 'ok'}`;
  }).join(' ');
}

it('agrees with the general search on random histories', () => {
  const random = createRandom('registers');
  const verdicts = new Set<string>();
  for (let count = 0; count < 1_000; count++) {
    const repeatsValues = count % 4 === 0;
    const events = createHistory(random, repeatsValues);
    const { search, registers } = check(events);
    const { kind } = getHistoryVerdict(search!);
    verdicts.add(kind);
    if (registers.firstConflict !== undefined) expect(kind, events).toBe('broken');
    else if (registers.isExact) expect(kind, events).toBe('kept');
    else expect(repeatsValues, events).toBe(true);
  }
  expect(verdicts).toEqual(new Set(['kept', 'broken']));
});
