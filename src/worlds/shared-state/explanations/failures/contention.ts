import { formatCounted } from '#common/format/format.ts';
import { formatProcedure } from '#engine/failures/advice.ts';
import { SECOND_MS } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { STUCK_LIKE_SECONDS } from '../../model/metrics/index.ts';
import { isConflict } from '../../model/metrics/totals.ts';
import { ATOMIC_UPDATE, skipLocked } from './fixes.ts';
import { findOpenLikes } from './jobs.ts';
import { procedures } from './procedures.ts';
import { LINE_MS } from './transactions.ts';
import type { SharedStateEvidence, SharedStateFailure } from './types.ts';

/* Healthy transactions that get in each other's way. */

const findWaits = (run: SharedStateEvidence, kind: 'select' | 'update') =>
  run.all('statementExecuted', ({ data }) => data.result.status === 'blocked' && data.statement.kind === kind);

export const lockConvoy: SharedStateFailure = {
  id: 'lock-convoy',
  harms: ['lockWaitMs', 'overdue'],
  detect(run, harmId) {
    const [wait] = findWaits(run, 'select');
    if (wait === undefined) return undefined;
    return {
      cause:
        `With “FOR UPDATE”, every app asks for the first new row, and waits for its lock, as ${run.name(wait.data.by)} did ${timeLink(wait)}. ` +
        'So only one works at a time.',
      explanation: `Every app asks for the same job, and the first one locks it until it’s done. The others wait for that lock instead of taking the next job, so only one app works at a time${harmId === 'overdue' ? ' and jobs pile up' : ''}.`,
      fixes: [skipLocked(run)],
    };
  },
};

/** A like that loses this many times in a row is starving, and not just unlucky. */
const MIN_CONFLICTS = 2;

export const writeConflicts: SharedStateFailure = {
  id: 'write-conflicts',
  harms: ['stuckLikes'],
  detect(run) {
    const stuck = findOpenLikes(run).filter((start) => run.endMs - getEntryMs(start) > STUCK_LIKE_SECONDS * SECOND_MS);
    for (const start of stuck) {
      const conflicts = run.all(
        'statementExecuted',
        ({ id, data }) => id > start.id && data.by === start.address && isConflict(data),
      );
      if (conflicts.length < MIN_CONFLICTS) continue;
      const check = conflicts[0]!.data.result.status === 'error' ? 'Repeatable read' : 'Version check';
      return {
        cause:
          `${run.capitalisedName(start.address)} began a like ${timeLink(start)}, and its update was refused ${conflicts.length} times. ` +
          `With “${check}”, it has to start again whenever another app commits first.`,
        explanation:
          'An app has to start over whenever another app changes the count first. One app lost that race again and again, so its like is still waiting.',
        fixes: [ATOMIC_UPDATE],
      };
    }
    return undefined;
  },
};

export const hotRow: SharedStateFailure = {
  id: 'hot-row',
  harms: ['lockWaitMs'],
  isGeneral: true,
  detect(run) {
    const waits = findWaits(run, 'update');
    if (waits.length === 0) return undefined;
    const { apps, counting, isolation } = run.getParametersAt(getEntryMs(waits[0]!));
    const check = isolation === 'repeatableRead' ? 'Repeatable read' : counting === 'version' && 'Version check';
    return {
      cause:
        `The ${apps} apps update the same row, and each keeps its lock until it commits. Updates had to wait ${formatCounted(waits.length, 'time')}.` +
        (check ? ` With “${check}”, the app that waited is then refused, and has to try again.` : ''),
      explanation:
        'All apps change the same count, and the database lets only one do that at a time. So the others had to wait for their turn.',
      fixes: [ATOMIC_UPDATE],
      advice: `Writes to one row always take turns, so more apps don’t help. ${formatProcedure(procedures['spread-updates'])}`,
      expectedDelayMs: waits.length * LINE_MS,
    };
  },
};
