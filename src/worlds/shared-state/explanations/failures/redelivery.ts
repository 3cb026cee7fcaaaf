import { formatMs } from '#common/format/duration.ts';
import { capitalize } from '#common/utils/text.ts';
import { SILENCING_FAULTS } from '#engine/failures/faults.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { BROKER, RESULT_STORE } from '../../../common/model/addresses.ts';
import { hasRestartPolicy } from '../../model/parameters.ts';
import { DATABASE, RELAY, WORKER } from '../../model/protocol/constants.ts';
import type { Entry } from '../../model/types.ts';
import { fitsIntoTransaction } from './fixes.ts';
import {
  blame,
  type FaultWindow,
  findRepeatedResults,
  findRepeats,
  findSave,
  getFaultWindowAt,
  STOP_FAULTS,
  STOP_KINDS,
} from './jobs.ts';
import { findSilences, getFaultWindow, isTimedOut, type Silence } from './transactions.ts';
import type { SharedStateEvidence, SharedStateFailure } from './types.ts';

/* A step was done, but a fault kept it from being recorded as done. */

/** `cause` says how a job came to be done again, in sentences whose first is not capitalised. */
type Repeat = FaultWindow & { readonly cause: string; readonly explanation: string; readonly isResent?: true };

function toRolledBackLock(silence: Silence, run: SharedStateEvidence): Repeat | undefined {
  const { app, itemId, rollback, fromMs, toMs } = silence;
  if (rollback === undefined) return undefined;
  const when = isTimedOut(silence) ? ` after the idle timeout of ${formatMs(toMs - fromMs)}` : '';
  const cause = `the transaction in which ${run.name(app)} had locked job ${itemId} was rolled back${when}. That freed the job, but couldn’t undo its work.`;
  const explanation =
    'An app locks a job while it works on it. The database dropped that lock before the job was marked as done, but it can’t undo the work itself. So the job looked free, and was done again.';
  if (rollback.kind === 'crashed') return { ...getFaultWindowAt(rollback), cause, explanation };
  return { ...getFaultWindow(silence), ...(!isTimedOut(silence) && { addresses: [app] }), cause, explanation };
}

function toRepeatedDelivery(
  first: Entry<'workStarted'>,
  second: Entry<'workStarted'>,
  run: SharedStateEvidence,
): Repeat | undefined {
  const { itemId } = first.data;
  const isResult = ({ id, data }: Entry<'effectApplied' | 'duplicateRecognised'>) =>
    id > first.id && id < second.id && data.itemId === itemId;
  if (!run.first(['effectApplied', 'duplicateRecognised'], isResult)) return undefined;
  const [messageId, nextMessageId] = [first, second].map(
    (start) => run.last('jobDelivered', ({ id, data }) => id < start.id && data.itemId === itemId)!.data.messageId,
  );
  if (messageId === nextMessageId)
    return {
      addresses: [WORKER, BROKER, DATABASE, RESULT_STORE],
      fromMs: getEntryMs(first),
      toMs: getEntryMs(second),
      cause: `the worker did job ${itemId} without deleting it from the queue. So the queue delivered it again.`,
      explanation:
        'The worker did a job, but the queue didn’t hear that in time. To the queue, that looks just the same as a job that was never done, so it delivered the job again.',
    };
  const [, resent] = run.all('jobQueued', ({ data }) => data.itemId === itemId && data.by === RELAY);
  return (
    resent && {
      addresses: [RELAY, BROKER, DATABASE],
      fromMs: getEntryMs(findSave(itemId, run)!),
      toMs: getEntryMs(resent),
      cause: `job ${itemId} stayed in the outbox after the relay had sent it. So the relay sent it again ${timeLink(resent)}.`,
      explanation:
        'The relay sends each saved job to the queue, and then crosses it off its list. One job was sent but not crossed off. So the relay sent it again, and it was done twice.',
      isResent: true,
    }
  );
}

/** Under a restart policy, each start of an app does its job. */
function findRestartedJobs(run: SharedStateEvidence): readonly Repeat[] {
  return findRepeatedResults(run).flatMap(([, second]) => {
    const { by, itemId } = second.data;
    const stop = run.last(STOP_KINDS, ({ id, address }) => address === by && id < second.id);
    if (stop === undefined) return [];
    const cause = `${run.name(by)} started again, with no memory of having done job ${itemId}.`;
    const explanation =
      'An app does its job each time it starts. One was restarted after it had done the work, and had no memory of that, so it did the job again.';
    return { ...getFaultWindowAt(stop), cause, explanation };
  });
}

function findRepeatedJobs(run: SharedStateEvidence): readonly Repeat[] {
  // No queue or row lock hands out a like, so only its own app can repeat its email.
  if (run.parameters.task === 'count') return [];
  if (hasRestartPolicy(run.parameters)) return findRestartedJobs(run);
  const duplicates = [...run.all('effectApplied', ({ data }) => data.times > 1), ...run.all('duplicateRecognised')];
  const ids = new Set<number | undefined>(duplicates.map(({ data }) => data.itemId));
  if (run.parameters.task !== 'upload')
    return findSilences(run).flatMap((silence) => (ids.has(silence.itemId) && toRolledBackLock(silence, run)) || []);
  const starts = run.all('workStarted', ({ data }) => ids.has(data.itemId));
  return findRepeats(starts).flatMap(([first, second]) => toRepeatedDelivery(first, second, run) ?? []);
}

const INTERRUPTING_FAULTS = [...SILENCING_FAULTS, ...STOP_FAULTS, 'drop', 'delay', 'slow', 'slowLink'] as const;

export const redelivery: SharedStateFailure = {
  id: 'redelivery',
  harms: ['duplicates', 'duplicatesIgnored'],
  isGeneral: true,
  detect(run, harmId) {
    const repeat = blame(findRepeatedJobs(run), INTERRUPTING_FAULTS, run);
    if (repeat === undefined) return undefined;
    const { fault, isResent, explanation } = repeat;
    const cause = fault ? `Because of ${fault.text}, ${repeat.cause}` : capitalize(repeat.cause);
    // The inbox stops a second copy of a job, but not work that a failed worker has left uncommitted.
    const inbox = isResent && fitsIntoTransaction(run) && ({ id: 'inbox', changes: { inbox: true } } as const);
    if (harmId === 'duplicatesIgnored')
      return {
        cause: `${cause} The album ignored the second result.`,
        explanation,
        fault,
        fixes: [inbox],
        advice: 'That is the normal trade-off for never losing a job, and it costs only the repeated work.',
      };
    return {
      cause: `${cause} “Idempotent album” was off, so both results counted.`,
      explanation,
      fault,
      fixes: [inbox, { id: 'idempotent', changes: { idempotent: true } }],
    };
  },
};
