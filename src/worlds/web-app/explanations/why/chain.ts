import { greatest } from 'd3-array';
import { findProcessFault, getParametersAt } from '#engine/narration/activeFaults.ts';
import type { Address, TraceEntry } from '#engine/simulation/kernel/types.ts';
import { listServers } from '../../model/protocol/balancer.machine.ts';
import { BALANCER, CACHE, DATABASE, type Dependency } from '../../model/protocol/messages.ts';
import type { Run } from './attempts.ts';
import {
  countAll,
  countOpenCalls,
  findRise,
  getRecentPeriod,
  listFaults,
  listQueryOrigins,
  listRequestOrigins,
  type Origin,
  type Period,
} from './work.ts';

/*
 * One rule explains every wait. If the part that was waited for had a fault, the chain ends there. Otherwise the part was
 * busy, so the chain goes on to whatever kept it busy.
 */

/** A request waited for a part's answer, or for a thread of a server. */
export type Wait = Period & { readonly caller: Address; readonly part: Address; readonly isForThread?: true };

type Share = { readonly count: number; readonly total: number };

export type Link = Share &
  Readonly<
    /** `count` of the servers' `total` busy threads waited for `target`. */
    | { kind: 'threads'; servers: readonly Address[]; target: Dependency }
    /** `count` of the `total` queries or requests that these parts finished lately came from `origin`. */
    | { kind: 'work'; parts: readonly Address[]; origin: Origin }
  >;

export type Chain = {
  /** From the waiting request outwards. */
  readonly links: readonly Link[];
  /** The faults, imports and rises in traffic at its far end. */
  readonly causes: readonly TraceEntry[];
};

/** Of the work that isn't usual. Where the work came from says more than that its user has left. */
const UNUSUAL_ORIGINS = ['import', 'cacheLoss', 'abandoned'] as const;
const MIN_UNUSUAL_SHARE = 0.25;
/** A part that holds fewer of a server's threads leaves enough for the other requests, as it does behind a bulkhead. */
const MIN_HELD_SHARE = 0.4;
/** A part that holds this share of all servers' threads is everybody's problem. */
const MIN_SHARED_SHARE = 0.6;

export function followWait(wait: Wait, run: Run): Chain {
  const causes = listFaults(wait.caller, wait.part, wait, run);
  if (causes.length > 0) return { links: [], causes };
  if (wait.isForThread) return followThreads(wait, run);
  if (isBehind(wait.part, wait, run))
    return followWork([DATABASE], listQueryOrigins(getRecentPeriod(wait.toId, run), run), wait, run);
  const freeze = findProcessFault(wait.caller, run, wait.fromId, wait.toId);
  return { links: [], causes: freeze ? [freeze] : [] };
}

/** Besides the servers, only the database has work that waits. */
function isBehind(part: Address, { fromId, toId }: Period, run: Run): boolean {
  if (part !== DATABASE) return false;
  const wasContended = run.last('queryStarted', ({ id, data }) => id <= toId && data.slowdown > 1);
  const state = run.last('stateEntered', ({ id, address }) => address === DATABASE && id <= toId);
  return state?.data.state === 'behind' || (wasContended !== undefined && wasContended.id >= fromId);
}

function followThreads(wait: Wait, run: Run): Chain {
  const { part: server, fromId, toId } = wait;
  const running = listServers(getParametersAt(run, toId)).filter((other) => !findProcessFault(other, run, toId));
  const own = countOpenCalls([server], toId, run);
  const isHeldUp = (part: Dependency) => listFaults(server, part, wait, run).length > 0 || isBehind(part, wait, run);
  const holders = [...own].filter(([part, count]) => count >= MIN_HELD_SHARE * countAll(own) && isHeldUp(part));
  const [target] = greatest(holders, ([, count]) => count) ?? [];
  if (target === undefined)
    return followWork(running, listRequestOrigins(running, getRecentPeriod(toId, run), run), wait, run);

  // A fault may affect only one server, as a cut link does.
  const all = countOpenCalls(running, toId, run);
  const isShared = running.includes(server) && all.get(target)! >= MIN_SHARED_SHARE * countAll(all);
  const [servers, calls] = isShared ? [running, all] : [[server], own];
  const link = { kind: 'threads', servers, target, count: calls.get(target)!, total: countAll(calls) } as const;
  const { links, causes } = followWait({ caller: server, part: target, fromId, toId }, run);
  return { links: [link, ...links], causes };
}

function followWork(parts: readonly Address[], origins: readonly Origin[], wait: Wait, run: Run): Chain {
  const total = origins.length;
  const countOf = (origin: Origin) => origins.filter((other) => other === origin).length;
  const origin = UNUSUAL_ORIGINS.find((one) => countOf(one) >= Math.max(1, MIN_UNUSUAL_SHARE * total)) ?? 'usual';
  const link = { kind: 'work', parts, origin, count: countOf(origin), total } as const;
  return { links: [link], causes: listSources(origin, wait, run) };
}

function listSources(origin: Origin, wait: Wait, run: Run): readonly TraceEntry[] {
  const { toId } = wait;
  switch (origin) {
    case 'import':
      return [run.last('jobsImported', ({ id }) => id <= toId)!];
    case 'cacheLoss': {
      // The views may have waited since long before, and an emptied cache stays cold.
      const lastTimeout = run.last('callTimedOut', ({ id, data }) => id <= toId && data.target === CACHE);
      const crash = run.last('crashed', ({ id, address }) => id <= toId && address === CACHE);
      if (lastTimeout === undefined) return [crash!];
      const faults = listFaults(lastTimeout.address, CACHE, getRecentPeriod(lastTimeout.id, run), run);
      return [...new Set([...faults, ...(crash && crash.id > lastTimeout.id ? [crash] : [])])];
    }
    case 'abandoned':
    case 'usual':
      return listLoadChanges(wait, run);
  }
}

/** What made the site's own work harder to keep up with: more traffic, or fewer servers for it. */
function listLoadChanges(wait: Wait, run: Run): readonly TraceEntry[] {
  const rise = findRise('arrivalRatePerSecond', wait, run);
  const servers = wait.isForThread ? listServers(getParametersAt(run, wait.toId)) : [];
  return [...(rise ? [rise] : []), ...new Set(servers.flatMap((server) => listFaults(BALANCER, server, wait, run)))];
}

/** Whether the chain ends in the outage's own backlog, which keeps it going whatever became of its trigger. */
export function isSelfSustaining({ links }: Chain): boolean {
  const last = links.at(-1);
  return last?.kind === 'work' && last.origin === 'abandoned';
}
