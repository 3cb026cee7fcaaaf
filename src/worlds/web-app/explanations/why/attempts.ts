import { greatest, rollup } from 'd3-array';
import type { RunHistory } from '#engine/narration/runHistory.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { type Dependency, findRequest } from '../../model/protocol/messages.ts';
import type { Entry, WebApp } from '../../model/types.ts';

/* Reads from the trace what became of one attempt at a request. */

export type Run = RunHistory<WebApp>;

/** An entry with which an attempt begins to wait: for a message to arrive, for a thread, or for another part. */
type Stage = Entry<'messageSent' | 'requestQueued' | 'callStarted'>;

/** An entry after which an attempt can't succeed. */
export type Setback = Entry<
  'noServerAvailable' | 'requestDropped' | 'queryDropped' | 'callTimedOut' | 'messageDropped'
>;

export type Stay = { readonly stage: Stage; readonly micros: Micros; readonly untilId: number };

export type AttemptHistory = {
  readonly longest: Stay;
  readonly latest: Stay;
  readonly setback: Setback | undefined;
};

/** A cache that doesn't answer counts as a miss, so the attempt goes on. */
function isFatal({ kind, data, address }: Setback): boolean {
  if (kind === 'callTimedOut') return data.target !== 'cache';
  return kind !== 'messageDropped' || (address !== 'cache' && data.from !== 'cache');
}

/** `until` is the entry at which its user stopped waiting, or else the time of the question. */
export function readAttempt(
  itemId: number,
  attempt: number,
  until: { readonly id: number; readonly atMicros: Micros },
  run: Run,
): AttemptHistory {
  function isOwn({ id, data }: Stage | Setback): boolean {
    if (id > until.id) return false;
    if ('itemId' in data) return data.itemId === itemId && data.attempt === attempt;
    const request = 'message' in data ? findRequest(data.message) : undefined;
    return request?.id === itemId && request.attempt === attempt;
  }
  const isHop = ({ data }: Entry<'messageSent'>) => data.message.kind === 'request' || data.message.kind === 'response';
  const stages: readonly Stage[] = [
    ...run.all('messageSent', (entry) => isHop(entry) && isOwn(entry)),
    ...run.all('requestQueued', isOwn),
    ...run.all('callStarted', isOwn),
  ].sort((a, b) => a.id - b.id);
  const setback = run.first(
    ['noServerAvailable', 'requestDropped', 'queryDropped', 'callTimedOut', 'messageDropped'],
    (entry) => isOwn(entry) && isFatal(entry),
  );
  const stays = stages.map((stage, index): Stay => {
    const wasDropped = setback?.kind === 'requestDropped' && setback.id > stage.id;
    const end = stages[index + 1] ?? (wasDropped ? setback : until);
    return { stage, micros: end.atMicros - stage.atMicros, untilId: end.id };
  });
  return { longest: greatest(stays, ({ micros }) => micros)!, latest: stays.at(-1)!, setback };
}

/** Of a server's `total` open calls, `count` went to `target`, and no other part had more. */
export type Bottleneck = { readonly target: Dependency; readonly count: number; readonly total: number };

export function findBottleneckAt(server: Address, untilId: number, run: Run): Bottleneck | undefined {
  const sinceId = run.last('crashed', ({ id, address }) => address === server && id <= untilId)?.id ?? 0;
  const isInPeriod = ({ id, address }: Entry<'callStarted' | 'requestHandled'>) =>
    address === server && id > sinceId && id <= untilId;
  const getKey = ({ data }: Entry<'callStarted' | 'requestHandled'>) => `${data.itemId} ${data.attempt}`;
  const open = new Map(run.all('callStarted', isInPeriod).map((call) => [getKey(call), call.data.target]));
  for (const handled of run.all('requestHandled', isInPeriod)) open.delete(getKey(handled));
  const counts = rollup(
    open.values(),
    ({ length }) => length,
    (target) => target,
  );
  const most = greatest(counts, ([, count]) => count);
  return most && { target: most[0], count: most[1], total: open.size };
}
