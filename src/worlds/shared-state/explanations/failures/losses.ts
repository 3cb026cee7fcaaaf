import { formatProcedure } from '#engine/failures/advice.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import { hasReplica } from '../../model/parameters.ts';
import { DATABASE } from '../../model/protocol/constants.ts';
import type { Entry } from '../../model/types.ts';
import { EXPIRING_CLAIM_ADVICE, expiringClaim, getLongestJobSilenceMs, idleTimeoutFor } from './fixes.ts';
import {
  blame,
  describeInterruption,
  findDroppedJobs,
  formatInterruption,
  getFaultWindowAt,
  isDataDisk,
  STOP_FAULTS,
  STOP_KINDS,
} from './jobs.ts';
import { procedures } from './procedures.ts';
import type { SharedStateEvidence, SharedStateFailure } from './types.ts';

/* Committed work that nobody will finish, and committed data that is gone. */

/** A job that was forgotten after a committed claim, and what took it from its app. */
function findAbandonedClaim(run: SharedStateEvidence, isClaim: (commit: Entry<'rowCommitted'>['data']) => boolean) {
  const abandoned = findDroppedJobs(run).flatMap(({ atMicros, data: { itemId } }) => {
    const claim = run.last('rowCommitted', ({ data }) => data.itemId === itemId && isClaim(data));
    const interruption = run.last(
      [...STOP_KINDS, 'programRestarted'],
      (entry) => entry.address === claim?.data.by && entry.atMicros <= atMicros,
    );
    if (claim === undefined || interruption === undefined) return [];
    // An app loses its connection outside a transaction only if the database has crashed.
    const crash = run.last('crashed', ({ id, address }) => address === DATABASE && id < interruption.id);
    const origin = (interruption.kind === 'programRestarted' && crash) || interruption;
    return { ...getFaultWindowAt(origin), itemId, claim, interruption };
  });
  return blame(abandoned, STOP_FAULTS, run);
}

export const orphanedClaim: SharedStateFailure = {
  id: 'orphaned-claim',
  harms: ['forgotten'],
  detect(run) {
    const orphan = findAbandonedClaim(run, ({ row }) => row?.status === 'taken');
    if (orphan === undefined) return undefined;
    const { itemId, claim, interruption, fault } = orphan;
    const program = run.setting('claiming', claim.id) === 'conditional' ? 'Conditional write' : 'Read, then write';
    const silenceMs = getLongestJobSilenceMs(run);
    const idleTimeoutMs = idleTimeoutFor(silenceMs);
    // Without an idle timeout, a crashed app would keep its row lock instead of its claim.
    const isTimeoutFit = run.periods.every(
      (period) => period.idleTimeoutMs > silenceMs && period.idleTimeoutMs <= (idleTimeoutMs ?? 0),
    );
    return {
      cause:
        `${run.capitalisedName(claim.data.by)} marked job ${itemId} as taken, and ${formatInterruption(interruption)}. ` +
        `With “${program}” and without a claim timeout, that claim never ends.`,
      explanation: `An app marked a job as taken, and ${describeInterruption(interruption)} before finishing it. The mark stays in the database, so no other app will ever pick that job up.`,
      fault,
      fixes: [
        expiringClaim(run),
        idleTimeoutMs !== undefined && {
          id: 'skip-locked',
          changes: { claiming: 'skipLocked', idempotent: true, ...(!isTimeoutFit && { idleTimeoutMs }) },
        },
      ],
      advice: EXPIRING_CLAIM_ADVICE,
    };
  },
};

export const missedSlot: SharedStateFailure = {
  id: 'missed-slot',
  harms: ['forgotten'],
  isGeneral: true,
  detect(run) {
    const missed = findAbandonedClaim(run, ({ table }) => table === 'runs');
    if (missed === undefined) return undefined;
    const { itemId, claim, interruption, fault } = missed;
    return {
      cause:
        `${run.capitalisedName(claim.data.by)} inserted the row for time slot ${itemId}, and ${formatInterruption(interruption)}. ` +
        'The row says only that a run began, so no app repeats it.',
      explanation: `An app noted in the database that it had begun a scheduled job, and ${describeInterruption(interruption)} before finishing it. That note makes every app skip the job, so it’s never done.`,
      fault,
      advice: formatProcedure(procedures['take-over-runs']),
    };
  },
};

export const wipedDisk: SharedStateFailure = {
  id: 'wiped-disk',
  harms: ['lostUpdates', 'forgotten', 'duplicates', 'duplicatesIgnored', 'missingRows'],
  detect(run, harmId) {
    const fault = run.findFaults('wipeDisk').find(({ addresses }) => addresses.some(isDataDisk));
    if (fault === undefined) return undefined;
    const content = fault.addresses.includes(BROKER) ? 'the queued jobs' : 'the committed rows';
    const hasCopy = fault.addresses.includes(DATABASE) && hasReplica(run.parameters);
    const copies = hasCopy
      ? `both copies of ${content}, because this model keeps the replica there too`
      : `the only copy of ${content}`;
    const when = timeLink({ atMicros: msToMicros(fault.fromMs) });
    return {
      cause: `The disk of ${run.name(fault.addresses[0])} was wiped ${when}, and it had ${copies}.`,
      explanation: `${run.capitalisedName(fault.addresses[0]!)} kept everything on one disk, and that was wiped. ${harmId === 'duplicates' || harmId === 'duplicatesIgnored' ? 'Nothing showed any more which work was done, so some was done again.' : 'So work that had been confirmed as saved was gone for good.'}`,
      fault,
      advice: 'No program can make up for that. Replicate the data, keep backups, and practise restoring them.',
    };
  },
};
