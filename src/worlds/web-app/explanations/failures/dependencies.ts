import { greatest, group } from 'd3-array';
import { formatMs } from '#common/format/duration.ts';
import { sumBy } from '#common/utils/math.ts';
import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../../model/parameters.ts';
import {
  BALANCER,
  DATABASE,
  type Dependency,
  PAYMENTS,
  QUEUE,
  ROUTES,
  type Route,
} from '../../model/protocol/messages.ts';
import { ROUTE_NOUNS } from '../eventLog.ts';
import { FAILURE_IDS } from '../harms.ts';
import { describeAftermath, findAftermath } from './aftermath.ts';
import { ASYNC_WAITING, addBulkhead, combineFixes, DEADLINES, enlargeDatabase, shedLoad } from './fixes.ts';
import { countThreads, findOutage, findPartFault, getMainWait, getRoute, listOutages } from './outages.ts';
import { SLICE_MS, type Slice } from './slices.ts';
import type { WebAppFailure, WebAppFault, WebAppFix } from './types.ts';

/** The parts without which no request of a kind can succeed. */
const ESSENTIAL_PARTS: { readonly [route in Route]: readonly Address[] } = {
  view: [],
  upload: [DATABASE, QUEUE],
  buy: [PAYMENTS],
};

/** Whether requests failed that could have succeeded without the part that held the threads. */
const hasBystanders = (slice: Slice): boolean =>
  ROUTES.some((route) => slice.failedAttempts[route] > 0 && !ESSENTIAL_PARTS[route].includes(getMainWait(slice)));

function listFixes(part: Dependency, fault: WebAppFault | undefined, parameters: Params) {
  const callTimeoutMs = Math.min(parameters.callTimeoutMs, parameters.clientTimeoutMs / 2);
  const timeout: WebAppFix = { id: 'call-timeout', changes: { callTimeoutMs } };
  // Most requests may need the database, so it can't be walled off, and its backlog outlasts the fault.
  if (part === DATABASE) {
    const isSlow = fault?.command.do === 'slow';
    return [isSlow && enlargeDatabase(parameters), DEADLINES, shedLoad(parameters), ASYNC_WAITING, timeout];
  }
  if (part !== PAYMENTS) return [ASYNC_WAITING, timeout];
  const changes = { callTimeoutMs, breakerFailures: parameters.breakerFailures || 2 };
  const breaker: WebAppFix = { id: 'circuit-breaker', changes, trades: ['failedPurchases'] };
  return [addBulkhead(parameters), breaker, ASYNC_WAITING];
}

/** Deadlines let the site recover, but no setting saves the views of a stall itself. */
const adviseWithDeadlines = (part: Dependency, fault: WebAppFault | undefined, { dropsExpired }: Params) =>
  part === DATABASE && fault !== undefined && dropsExpired
    ? 'A page view that misses the cache needs the database, so only ending the fault saves it.'
    : undefined;

export const slowDependency: WebAppFailure = {
  id: 'slow-dependency',
  harms: Object.values(FAILURE_IDS),
  detect(run, harmId) {
    const route = getRoute(harmId);
    const { outage = [], slices = [] } = findOutage(run, harmId, 'slowPart') ?? {};
    const [, own] = greatest(group(slices.filter(hasBystanders), getMainWait), ([, { length }]) => length) ?? [];
    if (own === undefined) return undefined;

    const part = getMainWait(own[0]!);
    const peak = greatest(own, ({ waiting }) => waiting[part])!;
    const fault = findPartFault(run, part, peak);
    const { parameters } = own[0]!;
    const name = run.name(part);
    const trigger = fault ? `After ${fault.text}` : `With ${formatMs(parameters.paymentMs)} for each purchase`;
    // Requests that need the slow part would fail with any number of threads.
    const needsPart = ESSENTIAL_PARTS[route].includes(part);
    const victims = needsPart ? 'requests' : `${ROUTE_NOUNS[route]}s`;
    const aftermath = findAftermath(run, outage, own.at(-1)!.toMs);
    const ending = aftermath ? ` Even after those waits ended, ${aftermath.sustainedBy} kept the site down.` : '';
    return {
      cause: `${trigger}, up to ${Math.round(peak.waiting[part])} of ${countThreads(peak)} threads waited for ${name}, so other requests queued behind them.${describeAftermath(aftermath)}`,
      explanation: `A request keeps its thread while it waits for ${name}. Those requests piled up until no thread was free, so even ${victims} that didn’t need ${name} failed.${ending}`,
      fault,
      fixes: needsPart ? [] : [...listFixes(part, fault, parameters), combineFixes(run, parameters)],
      advice: needsPart
        ? `Every ${ROUTE_NOUNS[route]} needs ${name}, so only ending the fault saves those. To keep other requests working, limit how many threads may wait for it (“bulkhead”).`
        : adviseWithDeadlines(part, fault, parameters),
    };
  },
};

export const partDown: WebAppFailure = {
  id: 'part-down',
  harms: Object.values(FAILURE_IDS),
  isGeneral: true,
  detect(run, harmId) {
    const route = getRoute(harmId);
    const [outage = []] = listOutages(run, harmId);
    const countFailures = (slices: readonly Slice[]) => sumBy(slices, ({ failedAttempts }) => failedAttempts[route]);
    const server = getProcesses(run.recorded.end, 'server')[0]?.address ?? BALANCER;
    for (const part of [...(route === 'view' ? [DATABASE] : ESSENTIAL_PARTS[route]), BALANCER, server]) {
      const findFault = (slice: Slice) => findPartFault(run, part, slice, slice.fromMs - SLICE_MS);
      // The app servers stand in for each other, so they only count if none is left.
      const hit = outage.filter((slice) => findFault(slice) && (part !== server || slice.servers.size === 0));
      if (2 * countFailures(hit) <= countFailures(outage)) continue;
      const fault = findFault(hit[0]!)!;
      const name = part === server ? 'an app server' : run.name(part);
      const needy = route === 'view' && part === DATABASE ? 'page view that misses the cache' : ROUTE_NOUNS[route];
      return {
        cause: `After ${fault.text}, ${ROUTE_NOUNS[route]}s didn’t get an answer from ${name} in time.`,
        explanation: `Every ${needy} needs ${name}, and no answer came from there in time.`,
        fault,
        advice: `No timeout or limit can save these requests. End the fault, or have a replacement for ${name} ready.`,
      };
    }
    return undefined;
  },
};
