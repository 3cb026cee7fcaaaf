import { formatCounted } from '#common/format/format.ts';
import type { Badge } from '#engine/scene/shapes/badge.ts';
import type { Label } from '#engine/scene/shapes/rowParts.ts';
import type { RowAppearance, RowStoreProps } from '#engine/scene/shapes/rowStore.ts';
import type { ShelfProps } from '#engine/scene/shapes/shelf.ts';
import * as sorted from '#engine/simulation/kernel/sortedMap.ts';
import { hasResult } from '../../common/model/doneJobs.ts';
import { getAlbumContents, getLatestResults, MAX_SHOWN_JOBS } from '../../common/picture/sceneHelpers.ts';
import { countArrivals } from '../model/jobTracker.ts';
import { WEB_APP, WORKER } from '../model/protocol/constants.ts';
import type { QueuedJob } from '../model/protocol/queue.ts';
import { getApp, getQueue } from '../model/queries.ts';
import { type Context, getAppHue, getTotals } from './context.ts';
import { MAX_ROWS } from './databaseProps.ts';

/** It keeps the colour of the web app, whose session it stands for. */
export const SESSION_TOKEN: Badge = { texts: ['session token', 'token'], hue: getAppHue(WEB_APP) };

export function getQueueProps({ view }: Context): RowStoreProps {
  const { jobs } = getQueue(view);
  const count = sorted.size(jobs);
  const first = sorted.slice(jobs, 0, MAX_ROWS);
  const describe = ({ messageId, itemId, deliveries }: QueuedJob): Label => {
    if (getApp(view, WORKER)?.data?.variables.messageId === messageId)
      return { texts: ['with the worker', 'taken'], hue: getAppHue(WORKER) };
    if (deliveries > 0) return { texts: ['delivered, not deleted', 'delivered', 'taken'], tone: 'soft' };
    const isCopy =
      hasResult(view)(itemId) || first.some((other) => other.itemId === itemId && other.messageId < messageId);
    return isCopy ? { texts: ['sent again', 'again'], tone: 'duplicate' } : { texts: ['waiting', 'waits'] };
  };
  const rows = first.map((job, i) => ({
    ...describe(job),
    job: { id: job.itemId },
    rank: 1 / (i + 1),
    badge: job.token === undefined ? undefined : SESSION_TOKEN,
  }));
  return {
    title: 'queue',
    summary: { texts: [formatCounted(count, 'job'), `${count}`], tone: 'soft' },
    tables: [{ rows, count }],
  };
}

export function getAlbumProps(context: Context): ShelfProps & { readonly label: string; readonly count: number } {
  const { counts, jobs } = getTotals(context);
  const { duplicates, duplicatesIgnored } = counts;
  const { jobs: results, count, isPaged } = getAlbumContents(context);
  const ignored: ShelfProps['note'] =
    duplicatesIgnored > 0 ? { labels: [`${duplicatesIgnored} ignored`], tone: 'delayed' } : undefined;
  // A scenario's headline counts only the saved jobs.
  const expected = context.isPlayground ? countArrivals(jobs) : jobs.saved;
  return {
    title: 'album',
    label: `${count} of ${expected}`,
    jobs: results.slice(-MAX_SHOWN_JOBS).map((job) => (job.deliveries ? { ...job, frame: 'duplicate' } : job)),
    count,
    expected,
    latestJobId: getLatestResults(context.view).at(-1)?.id,
    keepsLatest: true,
    isPaged,
    note: duplicates > 0 ? { labels: [formatCounted(duplicates, 'duplicate')], tone: 'duplicate' } : ignored,
  };
}

/** The album as a list, where it has no room for a grid. */
export function getAlbumListProps(context: Context): RowStoreProps {
  const { title, label, count, jobs, isPaged, latestJobId } = getAlbumProps(context);
  const rows = jobs.map(
    ({ id, deliveries }): RowAppearance =>
      deliveries
        ? { job: { id }, texts: [`done ${deliveries} times`, `×${deliveries}`], tone: 'duplicate', rank: 1 }
        : { job: { id }, texts: ['done'], tone: 'soft', rank: 0 },
  );
  return {
    title,
    latestJobId,
    summary: { texts: [label, `${count}`], tone: 'soft' },
    tables: [{ rows, count, isPaged }],
  };
}
