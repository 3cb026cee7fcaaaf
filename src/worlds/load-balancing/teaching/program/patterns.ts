import { formatCounted } from '#common/format/format.ts';
import { getPageAddress } from '#engine/failures/pageId.ts';
import { listEntries } from '../../../common/programs/levelHelpers.ts';
import type { Pattern } from '../../../common/programs/program.ts';
import { countCalls, countRepeated, type Run } from './measurements.ts';

/* Names what a passing run did. Every number is measured in that run. */

const formatJobs = (run: Run): string => formatCounted(listEntries(run, 'itemCreated').length, 'job');

const formatFailures = (run: Run): string => formatCounted(listEntries(run, 'workFailed').length, 'call');

export function getSpreadPattern(run: Run): Pattern {
  const targets = listEntries(run, 'jobDispatched').map(({ data }) => data.to);
  const used = new Set(targets).size;
  const isInTurn = used === run.end.parameters.workers && targets.every((to, index) => to === targets[index % used]);
  return {
    name: isInTurn ? 'Round robin' : 'Load balancing',
    sentence: `${formatCounted(used, 'worker')} shared ${formatJobs(run)}, with up to ${formatCounted(countCalls(run).maxOpen, 'call')} in flight at the same time.`,
    link: getPageAddress('distribution/uneven-load'),
  };
}

export function getRoutingPattern(run: Run): Pattern {
  const { byWorker, isLeastOutstanding } = countCalls(run);
  const sent = [...byWorker.values()].map((calls) => calls.sent);
  return {
    name: isLeastOutstanding ? 'Least outstanding requests' : 'Routing around a slow worker',
    sentence: `The workers got between ${Math.min(...sent)} and ${formatCounted(Math.max(...sent), 'call')} each.`,
    link: getPageAddress('distribution/slow-backend'),
  };
}

function hasRetriedElsewhere(run: Run): boolean {
  const sends = listEntries(run, 'jobDispatched').map(({ data }) => data);
  const lastTargets = new Map(sends.map(({ itemId, to }) => [itemId, to]));
  return sends.some(({ itemId, to }) => to !== lastTargets.get(itemId));
}

export function getRetryPattern(run: Run): Pattern {
  const repeated = countRepeated(run);
  return {
    name: hasRetriedElsewhere(run) ? 'Retry on another worker' : findEjectionName(run),
    sentence: `${formatFailures(run)} failed, and your balancer retried ${formatCounted(repeated, 'job')}.`,
    link: getPageAddress('distribution/failing-backend'),
  };
}

export const getTimeoutPattern = (run: Run): Pattern => ({
  name: countRepeated(run) > 0 ? 'Timeout and retry' : undefined,
  sentence: `Your balancer retried ${formatCounted(countRepeated(run), 'job')}, and no client timed out.`,
  link: getPageAddress('distribution/dead-backend'),
});

export const getSheddingPattern = (run: Run): Pattern => ({
  name: listEntries(run, 'jobRefused').length > 0 ? 'Load shedding' : undefined,
  sentence: `Over the whole run, your balancer rejected ${listEntries(run, 'jobRefused').length} of ${formatJobs(run)} and never had more than ${formatCounted(countCalls(run).maxOpen, 'call')} in flight.`,
  link: getPageAddress('distribution/overload'),
});

/** Without ejection, a broken worker's next failure comes with one of the next few jobs. */
const MIN_EJECTION_MICROS = 3_000_000;

function findEjectionName(run: Run): string | undefined {
  const sends = listEntries(run, 'jobDispatched');
  const failures = listEntries(run, 'workFailed');
  const ejections = failures.filter((failure) => {
    const next = sends.find(({ id, data }) => id > failure.id && data.to === failure.address);
    return next === undefined || next.atMicros - failure.atMicros >= MIN_EJECTION_MICROS;
  });
  return ejections.length > failures.length / 2 ? 'Passive health checks' : undefined;
}

/** In the first run of *Bad day*, which is the one that a passing program shows. A test keeps it true. */
const SOLUTION_FAILED_CALLS = 15;

/** Ejection isn't needed to pass, so the sentence shows what it saves. */
export function getRecoveryPattern(run: Run): Pattern {
  return {
    name: findEjectionName(run),
    sentence: `${formatFailures(run)} failed, but no client timed out. Our solution, which avoids a worker for a while after an error, has ${SOLUTION_FAILED_CALLS} failed calls in this level’s first run.`,
    link: getPageAddress('distribution/failing-backend'),
  };
}
