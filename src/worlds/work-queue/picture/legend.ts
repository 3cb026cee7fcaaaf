import type { LegendEntry } from '#engine/scene/scene.ts';
import type { SceneContext } from '#engine/scene/sceneDescription.ts';
import { getJobDotEntry, REPLY } from '../../common/picture/jobLegend.ts';
import { type WorkQueueTotals, workQueueTotals } from '../model/metrics/totals.ts';
import type { WorkQueue } from '../model/types.ts';
import { hasBulkImport, showsVisibilityTimeout } from './plan.ts';

const PROGRESS: LegendEntry = { label: 'progress', symbol: { kind: 'ring', colour: 'var(--state-working)' }, rank: 0 };
const REQUEST: LegendEntry = { label: 'request', symbol: { kind: 'message', appearance: { form: 'dot' } }, rank: 0 };
const REDELIVERED: LegendEntry = {
  label: 'redelivery',
  symbol: { kind: 'path', d: 'M-8 -2h12v8h-12ZM-4 -6h12v8', colour: 'var(--line-strong)' },
  rank: 2,
  markKey: 'stacked',
};
const TIMEOUT: LegendEntry = {
  label: 'visibility timeout',
  symbol: { kind: 'ring', colour: 'var(--state-delayed)' },
  rank: 3,
};
const IMPORTED: LegendEntry = {
  label: 'import job',
  symbol: { kind: 'box', height: 13, style: { fill: 'var(--state-waiting-fill)', stroke: 'var(--line-strong)' } },
  rank: 3,
};

/** A redelivery is named from the first one on: naming it earlier would answer a bet. */
export function getLegend(context: SceneContext<WorkQueue>): readonly LegendEntry[] {
  const { parameters } = context.view;
  const { counts } = context.fold<WorkQueueTotals>(workQueueTotals.id);
  // A worker that only waits for the photo store has no progress to show.
  const hasTimedWork = parameters.processingMs > 0 || parameters.failAfterMs > 0;
  const hidesJobs = parameters.retryStrategy !== 'none' && parameters.visibilityTimeoutMs > 0;
  const entries = hasTimedWork ? [PROGRESS, REQUEST, REPLY] : [REQUEST, REPLY];
  // An immediate retry stays with its worker.
  if (counts.retries > 0 && parameters.retryStrategy !== 'immediate') entries.push(REDELIVERED);
  if (hidesJobs) entries.push(showsVisibilityTimeout(parameters) ? TIMEOUT : { ...TIMEOUT, rank: 1 });
  if (hasBulkImport(context)) entries.push(IMPORTED);
  return [...entries, getJobDotEntry('job')];
}
