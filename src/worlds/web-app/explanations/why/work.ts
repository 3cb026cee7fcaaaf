import { rollup, sum } from 'd3-array';
import { findNetworkFault, findProcessFault, findSlowLinks } from '#engine/narration/activeFaults.ts';
import { MICROS_PER_SECOND } from '#engine/simulation/kernel/time.ts';
import type { Address, TraceEntry } from '#engine/simulation/kernel/types.ts';
import { findSlowdown } from '../../../common/explanations/faultExplanations.ts';
import type { Params } from '../../model/parameters.ts';
import type { AttemptFields } from '../../model/protocol/facts.ts';
import { CACHE, DATABASE, type Dependency, isAbandoned, PAYMENTS, type Query } from '../../model/protocol/messages.ts';
import type { Entry } from '../../model/types.ts';
import type { Run } from './attempts.ts';

/* Reads from the trace what a part was busy with, and which faults it had. */

/** Between two entries, inclusive. */
export type Period = { readonly fromId: number; readonly toId: number };

/** Where a piece of work came from. `abandoned` includes the job of an upload whose user had left. */
export type Origin = 'import' | 'cacheLoss' | 'abandoned' | 'usual';

/** A part's work is counted for this long before a moment. */
export const WORK_MICROS = 5 * MICROS_PER_SECOND;

const getKey = ({ itemId, attempt }: AttemptFields): string => `${itemId} ${attempt}`;

export function getRecentPeriod(toId: number, run: Run): Period {
  const fromMicros = (run.get(toId)?.atMicros ?? run.untilMicros) - WORK_MICROS;
  return { fromId: run.recorded.entries.find(({ atMicros }) => atMicros >= fromMicros)?.id ?? toId, toId };
}

export const isIn = ({ id }: Pick<TraceEntry, 'id'>, { fromId, toId }: Period): boolean => fromId <= id && id <= toId;

/** By part, the setting for how long its work takes. */
export const WORK_TIMES = { [PAYMENTS]: 'paymentMs', [DATABASE]: 'queryMs' } as const;

/** The change with which a setting was above its starting value in a period. */
export function findRise(name: keyof Params, { fromId, toId }: Period, run: Run): TraceEntry | undefined {
  const usual = Number(run.recorded.scenario.parameters[name]);
  return [toId, fromId]
    .map((id) => run.findChange(name, id))
    .find((change) => change !== undefined && Number(change.data.value) > usual);
}

/** The faults of a part, and of its link to a caller. */
export function listFaults(caller: Address, part: Address, { fromId, toId }: Period, run: Run): readonly TraceEntry[] {
  const linkFault = [fromId, toId].map(
    (id) => findNetworkFault(caller, part, run, id) ?? findSlowLinks(caller, part, run, id)[0],
  );
  return [
    findProcessFault(part, run, fromId, toId),
    findSlowdown(part, run, fromId, toId)?.start,
    part === PAYMENTS || part === DATABASE ? findRise(WORK_TIMES[part], { fromId, toId }, run) : undefined,
    linkFault.find(Boolean),
  ].filter((fault) => fault !== undefined);
}

/** How many of the servers' started requests waited for each part. */
export function countOpenCalls(servers: readonly Address[], atId: number, run: Run): ReadonlyMap<Dependency, number> {
  const targets = servers.flatMap((server) => {
    const fromId = run.last('crashed', ({ id, address }) => address === server && id <= atId)?.id ?? 0;
    const isOwn = (entry: TraceEntry) => entry.address === server && isIn(entry, { fromId, toId: atId });
    const open = new Map(run.all('callStarted', isOwn).map(({ data }) => [getKey(data), data.target]));
    for (const { data } of run.all('requestHandled', isOwn)) open.delete(getKey(data));
    return [...open.values()];
  });
  return rollup(
    targets,
    ({ length }) => length,
    (target) => target,
  );
}

export const countAll = (counts: ReadonlyMap<unknown, number>): number => sum(counts.values());

export function listRequestOrigins(servers: readonly Address[], period: Period, run: Run): readonly Origin[] {
  const handled = run.all('requestHandled', (entry) => servers.includes(entry.address) && isIn(entry, period));
  return handled.map(({ data }) => (data.isWasted ? 'abandoned' : 'usual'));
}

/** Whether a view asked the database only because the cache didn't answer, or hadn't had its key since a restart. */
function createCacheLossTest(toId: number, run: Run): (query: Query) => boolean {
  const timeouts = run.all('callTimedOut', ({ data }) => data.target === CACHE);
  const unanswered = new Set(timeouts.map(({ data }) => getKey(data)));
  const restartId = run.last('restarted', ({ id, address }) => address === CACHE && id <= toId)?.id ?? toId;
  const filled = new Set<number>();
  for (const { id, address, data } of run.all('messageDelivered')) {
    if (address !== CACHE || !isIn({ id }, { fromId: restartId, toId })) continue;
    if (data.message.kind === 'fill') filled.add(data.message.photo);
    const request = data.message.kind === 'call' ? data.message.request : undefined;
    if (request?.route === 'view' && !filled.has(request.photo))
      unanswered.add(getKey({ ...request, itemId: request.id }));
  }
  return (query) => query.route === 'view' && unanswered.has(getKey({ ...query, itemId: query.id }));
}

export function listQueryOrigins(period: Period, run: Run): readonly Origin[] {
  const isCacheLoss = createCacheLossTest(period.toId, run);
  const uploadByJob = new Map(run.all('jobQueued').map(({ data }) => [data.jobId, getKey(data)]));
  const wasted = new Set(run.all('requestHandled', ({ data }) => data.isWasted).map(({ data }) => getKey(data)));
  function getOrigin(query: Query, { atMicros }: Entry<'messageSent'>): Origin {
    if (isCacheLoss(query)) return 'cacheLoss';
    if (query.route !== 'job') return isAbandoned(query, atMicros) ? 'abandoned' : 'usual';
    const upload = uploadByJob.get(query.id);
    return upload === undefined ? 'import' : wasted.has(upload) ? 'abandoned' : 'usual';
  }
  return run
    .all('messageSent', (entry) => entry.address === DATABASE && isIn(entry, period))
    .flatMap((entry) => {
      const { message } = entry.data;
      return message.kind === 'answer' && message.status === 'ok' ? getOrigin(message.request, entry) : [];
    });
}
