import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { capitalize } from '#common/utils/text.ts';
import { blocks, SILENCING_FAULTS } from '#engine/failures/faults.ts';
import { RESULTS } from '../../model/protocol/addresses.ts';
import { isFromProcessCrash } from '../../model/protocol/facts.ts';
import { getService } from '../../model/services.ts';
import { explainCongestion } from './explain.ts';
import { findPeak, getUtilisation } from './load.ts';
import { findBalancerFaults, findTotalOutage, isDuring } from './outages.ts';
import { CONGESTION_HARMS, type DistributionFailure } from './types.ts';

/* The load balancer, the album or every worker is out of reach. No setting of this world cures that. */

const NOT_ENDED = ', and that has not ended';

export const balancerUnreachable: DistributionFailure = {
  id: 'balancer-unreachable',
  harms: ['lost', ...CONGESTION_HARMS],
  isGeneral: true,
  detect(run, harmId) {
    const [fault] = findBalancerFaults(run);
    const peak = findPeak(run);
    if (fault === undefined || peak === undefined) return undefined;
    const { maxAttempts, clientTimeoutMs } = run.getParametersAt(fault.fromMs);
    const retries =
      maxAttempts === 1 || clientTimeoutMs === 0
        ? 'Clients don’t retry a request that gets no answer.'
        : `Clients make up to ${maxAttempts} attempts, with a timeout of ${formatExactMs(clientTimeoutMs)}.`;
    const state = fault.command.do === 'crash' ? 'down' : fault.command.do === 'pause' ? 'frozen' : 'cut off';
    const spare = getService(run.parameters) ? '' : 'Run a second load balancer in another place. ';
    return {
      cause: `${capitalize(fault.text)} kept new jobs from the workers for ${formatMs(fault.durationMs)}${fault.hasEnded ? '' : NOT_ENDED}. ${retries}`,
      explanation: `Every job has to pass through the one load balancer. While it was ${state}, no new job reached a worker. ${harmId === 'lost' ? 'Nothing kept a copy of those jobs.' : explainCongestion(harmId)}`,
      fault,
      advice: `${spare}Let clients wait and retry a few times, if their jobs are safe to run twice.`,
      expectedDelayMs: fault.durationMs * Math.max(1, getUtilisation(peak)) + run.longestJobMs,
    };
  },
};

export const noWorkers: DistributionFailure = {
  id: 'no-workers',
  harms: ['lost', 'failures', ...CONGESTION_HARMS, 'takenOut'],
  detect(run, harmId) {
    if (harmId === 'failures' && !run.first('connectionFailed', ({ data }) => isFromProcessCrash(data)))
      return undefined;
    const outage = findTotalOutage(run);
    if (outage === undefined) return undefined;
    const { fault, count, fromMs, toMs } = outage;
    const pool =
      count === 1
        ? 'There is only one worker.'
        : `${count === 2 ? 'Both' : `All ${count}`} workers were unavailable at the same time.`;
    return {
      cause: `${pool} After ${fault.text}, nobody could take new jobs for ${formatMs(toMs - fromMs)}${toMs < run.endMs ? '' : NOT_ENDED}.`,
      explanation: `The load balancer only passes jobs on, and no worker was left to do them. ${harmId === 'lost' || harmId === 'failures' ? 'Jobs that went to a missing worker came to nothing.' : explainCongestion(harmId)}`,
      fault,
      advice:
        'Nothing helps until a worker is back. Run workers in several places, and replace failed ones automatically.',
      expectedDelayMs: toMs - fromMs + run.longestJobMs,
    };
  },
};

export const ackBeforeStore: DistributionFailure = {
  id: 'ack-before-store',
  harms: ['lost'],
  detect(run) {
    const stored = new Set(run.all('effectApplied').map(({ data }) => data.itemId));
    const unstored = run.all('workFinished', ({ data }) => !stored.has(data.itemId));
    const fault = run.findFaults(SILENCING_FAULTS).find((candidate) => {
      const isWorkerDown = candidate.command.do === 'crash' && !candidate.addresses.includes(RESULTS);
      if (isWorkerDown || candidate.command.do === 'pause') return false;
      const span = { ...candidate, fromMs: candidate.fromMs - run.parameters.linkMs };
      return unstored.some((done) => isDuring(done, span) && blocks(candidate, done.address, RESULTS));
    });
    const told = new Set(run.all('clientAnswered', ({ data }) => data.isDone === true).map(({ data }) => data.itemId));
    if (fault === undefined || !unstored.some(({ data }) => told.has(data.itemId))) return undefined;
    return {
      cause: `After ${fault.text}, results didn’t reach the album. A worker doesn’t wait for the album, so clients were still told that their jobs were done.`,
      explanation:
        'A worker reports a job as done without waiting for the album to save the result. The album was out of reach, so those results vanished, and nobody noticed.',
      fault,
      advice: 'Report a job as done only after the album has confirmed its result, and return an error if it doesn’t.',
    };
  },
};
