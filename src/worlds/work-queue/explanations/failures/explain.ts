import { formatExactMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import type { Params } from '../../model/parameters.ts';
import { waitsBetweenAttempts } from '../../model/protocol/waits.ts';
import { STORE_NO_ANSWER_REASON } from '../../model/protocol/worker.ts';
import type { Outage } from './failedAttempts.ts';
import { getFailureReason } from './jobs.ts';
import type { WorkQueueFault } from './types.ts';

/* The parts that several failures' explanations share. */

export const formatGivenUp = (harmId: string): string => (harmId === 'lost' ? 'thrown away' : 'set aside');

export function formatTries(parameters: Params): string {
  const { waitsMs, isEndless } = waitsBetweenAttempts(parameters);
  return isEndless ? 'tries' : formatCounted(waitsMs.length + 1, 'try', 'tries');
}

/** The last sentence, after one in which a job's attempt came to nothing. */
export function explainExtraTry(harmId: string): string {
  if (harmId === 'lost' || harmId === 'deadLettered')
    return `That uses up a job’s tries, and a job with none left was ${formatGivenUp(harmId)}.`;
  if (harmId === 'duplicates' || harmId === 'recognised') return 'So the same job was done twice.';
  if (harmId === 'wastedWorkMs') return 'So work that was already done counted for nothing.';
  return harmId === 'retries' ? 'So jobs needed extra tries.' : 'The extra tries kept jobs waiting.';
}

export const explainVisibility = ({ visibilityTimeoutMs }: Params): string =>
  `The queue delivers a job again after ${formatExactMs(visibilityTimeoutMs)} without news of it.`;

export function explainOutage({ fault, failed }: Outage): string {
  if (fault === undefined) return 'For a time, one try after another failed.';
  if (fault.command.do === 'outage') return 'Every job needs the photo store, so every try failed while it was down.';
  const store = getFailureReason(failed[0]!) === STORE_NO_ANSWER_REASON ? 'album' : 'photo store';
  return `Every job needs the ${store}, so tries failed when it didn’t answer.`;
}

/** A clause that says why the queue didn't hear from a worker. */
export function formatSilence(fault: WorkQueueFault | undefined): string {
  if (fault === undefined) return 'A message got lost';
  const who = fault.addresses.includes(BROKER) ? 'The queue itself' : 'A worker';
  if (fault.command.do === 'crash') return `${who} crashed`;
  if (fault.command.do === 'pause') return `${who} froze`;
  const isCut = fault.command.do === 'cut' || fault.command.do === 'partition';
  return isCut ? 'A worker was cut off from the queue' : 'A message was late';
}
