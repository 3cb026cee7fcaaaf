import { formatExactMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { maxOf, sumBy } from '#common/utils/math.ts';
import { capitalize } from '#common/utils/text.ts';
import { formatProcedure } from '#engine/failures/advice.ts';
import { HEADROOM, MINUTE_MS, roundUp, SECOND_MS } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { formatProcesses } from '#engine/narration/wording.ts';
import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import { hasConnections } from '../../model/parameters.ts';
import { getCopyId } from '../../model/protocol/index.ts';
import { describePending } from '../why/pods.ts';
import { explainCongestion } from './explain.ts';
import { procedures } from './procedures.ts';
import {
  CONGESTION_HARMS,
  type DistributionEvidence,
  type DistributionFailure,
  type DistributionFix,
} from './types.ts';

/* There is enough capacity, but the work can't get to it. */

/** A connection is renewed after this many job times. That is rare enough for its handshake not to matter. */
const JOBS_PER_CONNECTION_AGE = 5;
const MAX_CONNECTION_AGE_MS = 30 * MINUTE_MS;

export const pendingPod: DistributionFailure = {
  id: 'pending-pod',
  modes: ['nodes'],
  harms: CONGESTION_HARMS,
  detect(run) {
    const { nodeCpus } = run.parameters;
    const waits = run
      .all('podPending', ({ data: { cpus, free } }) => cpus > nodeCpus || sumBy(free, (room) => room) >= cpus)
      .map((pending) => {
        const placed = run.first('jobDispatched', ({ data }) => getCopyId(data) === getCopyId(pending.data));
        return { pending, waitMs: (placed ? getEntryMs(placed) : run.endMs) - getEntryMs(pending) };
      });
    const pending = run.selectCase(waits, (wait) => ({ jobIds: [wait.pending.data.itemId] }))?.pending;
    if (pending === undefined) return undefined;
    const { nodeScoring, workers } = run.getParametersAt(getEntryMs(pending));
    const cause = describePending(pending, nodeCpus);
    if (pending.data.cpus > nodeCpus)
      return {
        cause,
        explanation:
          'A job has to fit on a single worker. This one asks for more CPU than any worker has, so it could only wait.',
        advice: 'Lower its request, or add a pool of larger nodes. More nodes of this size don’t help.',
      };
    const isSpread = nodeScoring === 'leastAllocated';
    return {
      cause: isSpread ? `${cause} The scheduler spreads the small pods over all nodes.` : cause,
      explanation:
        'A job has to fit on a single worker. There was enough free CPU in total, but it was split among the workers, so the job had to wait.',
      fixes: [
        isSpread && { id: 'pack-nodes', changes: { nodeScoring: 'mostAllocated' } },
        !isSpread && { id: 'more-workers', changes: { workers: workers + 1 } },
      ],
      advice: formatProcedure(procedures['node-pool']),
      expectedDelayMs: maxOf(waits.map(({ waitMs }) => waitMs)),
    };
  },
};

/** The workers that got no job for several job times after their start, while jobs queued elsewhere. */
function findUnconnected(run: DistributionEvidence) {
  const { workers } = run.getParametersAt(run.endMs);
  return Array.from({ length: workers }, (_, index) => createAddress('worker', index + 1)).filter((worker) => {
    const start = run.last(['started', 'restarted', 'workerReady', 'workerTakenBack'], (entry) =>
      entry.kind === 'workerTakenBack' ? entry.data.worker === worker : entry.address === worker,
    );
    if (start === undefined || run.findFault(['crash', 'pause'], { target: worker, fromMs: getEntryMs(start) + 1 }))
      return false;
    const endId = run.first('jobDispatched', ({ id, data }) => id > start.id && data.to === worker)?.id ?? Infinity;
    const queued = run.all(
      'jobDispatched',
      ({ id, data }) => id > start.id && id < endId && data.policy === 'connection' && data.had > 0,
    );
    const spanMs = queued.length === 0 ? 0 : getEntryMs(queued.at(-1)!) - getEntryMs(queued[0]!);
    return spanMs > HEADROOM * JOBS_PER_CONNECTION_AGE * run.usualJobMs;
  });
}

export const stickyConnections: DistributionFailure = {
  id: 'sticky-connections',
  harms: CONGESTION_HARMS,
  detect(run, harmId) {
    const parameters = run.getParametersAt(run.endMs);
    const idle = hasConnections(parameters) ? findUnconnected(run) : [];
    if (idle.length === 0) return undefined;
    const { connections, connectionMaxAgeMs, workers } = parameters;
    const ageMs = Math.min(
      MAX_CONNECTION_AGE_MS,
      roundUp(Math.max(SECOND_MS, JOBS_PER_CONNECTION_AGE * run.usualJobMs)),
    );
    const age = connectionMaxAgeMs === 0 ? 'no maximum age' : `a maximum age of ${formatExactMs(connectionMaxAgeMs)}`;
    const fixes: (DistributionFix | false)[] = [
      (connectionMaxAgeMs === 0 || connectionMaxAgeMs > ageMs) && {
        id: 'connection-max-age',
        changes: { connectionMaxAgeMs: ageMs },
      },
      { id: 'balance-requests', changes: { connections: 0 } },
    ];
    // If each connection already has a worker to itself, renewing it only moves its load.
    const canSpread = connections > workers - idle.length;
    return {
      cause: `The clients keep ${formatCounted(connections, 'connection')} open, with ${age}, and each stays with its worker. ${capitalize(formatProcesses(idle, run.name))} had none, and got no jobs while others had a queue.`,
      explanation: `A client keeps its connection open, and all its jobs go to the worker at the other end. A worker without a connection sat idle while others were busy. ${explainCongestion(harmId)}`,
      fixes: canSpread ? fixes : fixes.toReversed(),
    };
  },
};
