import { timeLink } from '#engine/narration/wording.ts';
import { WEB_APP, WORKER } from '../../model/protocol/constants.ts';
import type { Entry } from '../../model/types.ts';
import { blame, findDroppedJobs, findRepeats, findSave, formatInterruption, getFaultWindowAt } from './jobs.ts';
import type { SharedStateEvidence, SharedStateFailure, SharedStateFix } from './types.ts';

/* No transaction covers both the web app's commit and its send. */

const OUTBOX: SharedStateFix = { id: 'outbox', changes: { publishing: 'outbox', idempotent: true } };

const CAUSE_OF_EARLY_SEND = 'With “Before the commit”, the web app sends each job from inside its transaction.';

/** An upload keeps the program with which it began. */
function isEarlySend({ id, data }: Entry<'jobQueued'>, run: SharedStateEvidence): boolean {
  const start = run.last('uploadStarted', (entry) => entry.id < id && entry.data.itemId === data.itemId);
  return data.by === WEB_APP && run.setting('publishing', start?.id ?? id) === 'beforeCommit';
}

/** Whether the worker looked for a row that had not been committed yet. Any other missing row was on a wiped disk. */
function isTooEarly({ id: skipId, data: { reason, itemId } }: Entry<'jobSkipped'>, run: SharedStateEvidence): boolean {
  if (reason !== 'rowMissing') return false;
  const lookUp = run.last('statementExecuted', ({ id, data }) => id < skipId && data.by === WORKER)!;
  return (findSave(itemId, run)?.id ?? Infinity) > lookUp.id;
}

/** Sending after the commit leaves a gap for a crash, so the outbox comes first where the web app has crashed. */
function getSendFixes(run: SharedStateEvidence): readonly SharedStateFix[] {
  const afterCommit: SharedStateFix = { id: 'send-after-commit', changes: { publishing: 'afterCommit' } };
  return run.first('crashed', ({ address }) => address === WEB_APP) ? [OUTBOX, afterCommit] : [afterCommit, OUTBOX];
}

export const enqueueBeforeCommit: SharedStateFailure = {
  id: 'enqueue-before-commit',
  harms: ['missingRows', 'forgotten'],
  detect(run) {
    const skip = run.first('jobSkipped', (entry) => isTooEarly(entry, run));
    if (skip === undefined) return undefined;
    const save = findSave(skip.data.itemId, run);
    const row =
      save === undefined ? 'The row has not been committed.' : `The row was committed only ${timeLink(save)}.`;
    return {
      cause: `${CAUSE_OF_EARLY_SEND} The worker found no row for job ${skip.data.itemId}, and dropped the job ${timeLink(skip)}. ${row}`,
      explanation:
        'The web app sent a job to the queue before the job’s data was saved in the database. The worker looked for that data, found nothing and dropped the job.',
      fixes: getSendFixes(run),
    };
  },
};

export const sendNotRolledBack: SharedStateFailure = {
  id: 'send-not-rolled-back',
  harms: ['duplicates', 'duplicatesIgnored'],
  detect(run) {
    const repeatedStarts = findRepeats(run.all('workStarted'));
    const repeatedIds = new Set(repeatedStarts.map(([firstStart]) => firstStart.data.itemId));
    const sends = run.all('jobQueued', (send) => repeatedIds.has(send.data.itemId) && isEarlySend(send, run));
    const [repeat] = findRepeats(sends);
    if (repeat === undefined) return undefined;
    const [first, second] = repeat;
    return {
      cause:
        `${CAUSE_OF_EARLY_SEND} It sent job ${first.data.itemId} ${timeLink(first)}, but had to repeat the transaction, ` +
        `and sent the job again ${timeLink(second)}. A rollback can’t take back a job that was sent.`,
      explanation:
        'The web app sends a job before the job’s data is saved. Saving was interrupted, so it started over and sent the job again. A sent job can’t be taken back, so the worker did both.',
      fixes: getSendFixes(run),
    };
  },
};

export const dualWrite: SharedStateFailure = {
  id: 'dual-write',
  harms: ['forgotten'],
  detect(run) {
    const sentIds = new Set(run.all('jobQueued').map(({ data }) => data.itemId));
    const losses = findDroppedJobs(run).flatMap(({ atMicros, data: { itemId } }) => {
      const crash = run.last('crashed', (entry) => entry.address === WEB_APP && entry.atMicros <= atMicros);
      return crash && !sentIds.has(itemId) ? { ...getFaultWindowAt(crash), crash, itemId } : [];
    });
    const loss = blame(losses, ['crash'], run);
    if (loss === undefined) return undefined;
    const { itemId, crash, fault } = loss;
    return {
      cause:
        `The row of job ${itemId} was committed ${timeLink(findSave(itemId, run)!)}, but the web app ${formatInterruption(crash)}, before the queue had the job. ` +
        'With “After the commit”, only its memory knows that a job still has to be sent.',
      explanation:
        'The web app first saves an upload in the database, and then sends its job to the queue. It crashed between those two steps. Nothing remembers that the job wasn’t sent, so it’s never done.',
      fault,
      fixes: [OUTBOX],
    };
  },
};
