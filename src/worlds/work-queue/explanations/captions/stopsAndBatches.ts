import { formatMs } from '#common/format/duration.ts';
import { capitalize } from '#common/utils/text.ts';
import { agree, type CaptionContext, getAddresses } from '#engine/narration/captionContext.ts';
import { type CaptionRule, createRuleBuilder, Priority } from '#engine/narration/captionRule.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Address, EntryOf } from '#engine/simulation/kernel/types.ts';
import type { WorkQueue } from '../../model/types.ts';
import { findIgnoredSignal, findRunningAttempt, getItemId } from '../runQueries.ts';
import { nameJob, nameJobs } from './jobNames.ts';

type WorkQueueCaptionContext = CaptionContext<WorkQueue>;
type Start = EntryOf<WorkQueue, 'workStarted'>;
const rule = createRuleBuilder<WorkQueue>();

/** Whether the worker runs on after a signal that never reached it. */
const isIgnoringSignal = (address: Address, run: WorkQueueCaptionContext): boolean =>
  run.isUp(address) && findIgnoredSignal(address, run) !== undefined;

const isRunning = (start: Start, run: WorkQueueCaptionContext): boolean =>
  run.isUp(start.address) && findRunningAttempt(start.address, run) === start;

/** How long the job's previous attempt had run, if a kill or a release ended it. */
function getLostWorkMs({ id, data }: Start, run: WorkQueueCaptionContext): number | undefined {
  if (data.receiveCount === 1 || run.last('terminated') === undefined) return undefined;
  const previous = run.last('workStarted', (entry) => entry.id < id && entry.data.itemId === data.itemId);
  if (previous === undefined) return undefined;
  const end = run.first(
    ['workFinished', 'workFailed', 'workInterrupted', 'crashed'],
    (entry) => entry.address === previous.address && entry.id > previous.id,
  );
  const isCutOff = end?.kind === 'workInterrupted' || (end?.kind === 'crashed' && end.data.stop === 'killed');
  return isCutOff ? getEntryMs(end) - getEntryMs(previous) : undefined;
}

/** Captions for what a planned stop or a failed batch does to jobs. Signals, exits and kills have shared rules. */
export const stopAndBatchRules: readonly CaptionRule[] = [
  rule({
    id: 'signalIgnored',
    on: ['signalIgnored'],
    maxCount: 2,
    priority: ({ address }, run) => (isIgnoringSignal(address, run) ? Priority.Key : undefined),
    format(_, run, batch) {
      const addresses = getAddresses(batch);
      const subject = run.subject(addresses);
      return {
        text: `${subject} never ${agree(addresses, 'hears', 'hear')} SIGTERM, and ${agree(addresses, 'carries', 'carry')} on.`,
        holds: () => addresses.every((address) => isIgnoringSignal(address, run)),
        past: `${subject} never heard SIGTERM.`,
      };
    },
  }),
  rule({
    id: 'startedAfterSignal',
    on: ['workStarted'],
    maxCount: 2,
    priority: ({ address }, run) => (isIgnoringSignal(address, run) ? Priority.High : undefined),
    format: (entry, run) => ({
      text: `${run.subject(entry.address)} should stop, but begins ${nameJob(getItemId(entry), run)}.`,
      holds: () => isRunning(entry, run),
      past: `${run.subject(entry.address)} began ${nameJob(getItemId(entry), run)} after SIGTERM.`,
    }),
  }),
  rule({
    id: 'jobsReleased',
    on: ['jobsReleased'],
    maxCount: 3,
    priority: (entry, run) => (run.ordinal(entry) === 1 ? Priority.Key : Priority.Normal),
    format: ({ address, data }, run) => ({
      text: `${run.subject(address)} had to stop, so it released ${nameJobs(data.itemIds, run)}.`,
    }),
  }),
  rule({
    id: 'startedAgain',
    on: ['workStarted'],
    maxCount: 2,
    priority: (entry, run) => (getLostWorkMs(entry, run) === undefined ? undefined : Priority.High),
    format(entry, run) {
      const [subject, job] = [run.subject(entry.address), getItemId(entry)];
      const lost = `Work lost: ${formatMs(getLostWorkMs(entry, run) ?? 0)}.`;
      return {
        text: `${subject} starts ${nameJob(job, run)} from the beginning. ${lost}`,
        holds: () => isRunning(entry, run),
        past: `${subject} started ${nameJob(job, run)} from the beginning. ${lost}`,
      };
    },
  }),
  rule({
    id: 'awaitsBatch',
    on: ['workFinished'],
    isRoutine: () => true,
    maxCount: 1,
    priority: ({ data }) => (data.awaitsBatch ? Priority.Normal : undefined),
    format: ({ address, data: { itemId } }, run) => ({
      text: `${capitalize(nameJob(itemId, run))} is done. It is deleted only if its whole batch succeeds.`,
      holds: () =>
        getProcess(run.view, 'worker', address)?.data?.unacked.some(({ item }) => item.id === itemId) === true,
    }),
  }),
  rule({
    id: 'batchFailed',
    on: ['batchFailed'],
    maxCount: 3,
    priority: (entry, run) => (run.ordinal(entry) === 1 ? Priority.Key : Priority.High),
    format({ data: { itemId, doneIds } }, run) {
      const done =
        doneIds.length === 0
          ? ''
          : ` ${capitalize(nameJobs(doneIds, run))} ${agree(doneIds, 'was', 'were')} already done.`;
      return {
        text: `${capitalize(nameJob(itemId, run))} failed, so the rest of its batch waits for the visibility timeout.${done}`,
        holds: run.untilNext('visibilityExpired', 'itemDeadLettered'),
        past: `${capitalize(nameJob(itemId, run))} failed, so the rest of its batch had to wait for the visibility timeout.${done}`,
      };
    },
  }),
];
