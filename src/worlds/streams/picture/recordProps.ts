import type { JobAppearance, Tone } from '#engine/scene/scene.ts';
import type { FloorProps } from '#engine/scene/shapes/floor.ts';
import type { Note, PartitionRecord } from '#engine/scene/shapes/partition.ts';
import type { PileProps } from '#engine/scene/shapes/pile.ts';
import type { ShelfProps } from '#engine/scene/shapes/shelf.ts';
import { getDataOrDisk, getProcess } from '#engine/simulation/kernel/processLookup.ts';
import { RESULT_STORE } from '../../common/model/addresses.ts';
import { getStoreName } from '../../common/model/plainJobs.ts';
import { EMPTY_RESULT_STORE } from '../../common/model/resultStore.ts';
import { getAlbumPile, toAlbumNote } from '../../common/picture/album.ts';
import { getLatestResults, MAX_SHOWN_JOBS } from '../../common/picture/sceneHelpers.ts';
import { type StreamsTotals, streamsTotals } from '../model/metrics/totals.ts';
import { getCurrentRecord } from '../model/protocol/consumer.ts';
import { getCommittedOffset } from '../model/protocol/coordinator.ts';
import type { LogRecord, Partition } from '../model/protocol/records.ts';
import { getGroup, getLiveConsumers, getTopics } from '../model/queries.ts';
import type { View } from '../model/types.ts';
import type { Context } from './consumerProps.ts';
import { getForecast } from './forecast.ts';

/*
 * How the records look in the logs, in the album, among the dead letters and on the floor.
 */

export const getTotals = ({ fold }: Context): StreamsTotals => fold(streamsTotals.id);

/** Whether the album ignores a record that comes again. */
export const ignoresRepeats = ({ parameters }: View): boolean =>
  parameters.idempotent || parameters.commit === 'withResult';

/** A forecast must not read as a fact in any of its forms, because the headline counts only what has happened. */
const NOTES = {
  twice: { labels: ['will be a duplicate', 'will repeat', 'repeat'], tone: 'duplicate' },
  again: { labels: ['will be processed again', 'will repeat', 'repeat'], tone: 'duplicate' },
  ignored: { labels: ['repeat will be ignored', 'will be ignored', 'will repeat', 'repeat'], tone: 'delayed' },
  doomed: { labels: ['will be lost', 'at risk'], tone: 'failed' },
  lost: { labels: ['lost: never processed', 'lost'], tone: 'failed' },
  atRisk: { labels: ['committed, but not processed', 'not processed yet', 'unprocessed', 'at risk'], tone: 'suspect' },
} as const satisfies Record<string, Note>;

/** Returns a function that gives a record of a partition its appearance at this instant. */
export function createRecordMapper(context: Context): (record: LogRecord, partition: Partition) => PartitionRecord {
  const { view } = context;
  const { tracker } = getTotals(context);
  const { again, doomed } = getForecast(view, tracker);
  const { ledger } = getDataOrDisk(getProcess(view, RESULT_STORE)) ?? EMPTY_RESULT_STORE;
  const inHand = getLiveConsumers(view).flatMap(
    ({ data, state }) => (state !== 'committing' && data && getCurrentRecord(data)) || [],
  );
  const failuresByConsumer = context.isBetOpen ? [] : getLiveConsumers(view).map(({ data }) => data?.failures ?? {});
  return ({ itemId: id, offset, customer }, partition) => {
    const times = ledger.get(id)?.times ?? 0;
    const isCommitted = offset < getCommittedOffset(getGroup(view), partition);
    const isOpen = tracker.open.get(id)?.partition === partition;
    const isLost = tracker.lost.has(id);
    const isInHand = inHand.some((record) => record.itemId === id && record.partition === partition);
    const repeat = ignoresRepeats(view) ? NOTES.ignored : times > 1 ? NOTES.again : NOTES.twice;
    const forecast = again.has(id) ? repeat : doomed.has(id) ? NOTES.doomed : undefined;
    const note = forecast ?? (isLost ? NOTES.lost : isCommitted && isOpen ? NOTES.atRisk : undefined);
    const isFaded = isCommitted && note === undefined && !isInHand;
    const job: JobAppearance = {
      id,
      isPoison: times === 0 && view.parameters.poisonItems.includes(id),
      failures: times > 0 ? undefined : failuresByConsumer.find((failures) => id in failures)?.[id],
      isFaded,
      isTicked: times > 0 && !isFaded,
      frame: forecast?.tone ?? (isInHand ? 'working' : undefined),
    };
    return { offset, key: customer, job, isLost, note };
  };
}

const getRepeatTone = (view: View): Tone => (ignoresRepeats(view) ? 'delayed' : 'duplicate');

export function getPileProps(context: Context): PileProps {
  const { view } = context;
  const props = getAlbumPile(getStoreName(view, context.terms), view);
  const { again } = getForecast(view, getTotals(context).tracker);
  if (again.size === 0) return props;
  return { ...props, secondCount: { labels: ['will repeat'], count: again.size, tone: getRepeatTone(view) } };
}

/** The records stand in the order of their arrival, so that one that was overtaken shows. */
export function getAlbumProps(context: Context): ShelfProps {
  const { view } = context;
  const { counts, tracker } = getTotals(context);
  const { again } = getForecast(view, tracker);
  const summary = getPileProps(context);
  const frame = getRepeatTone(view);
  return {
    title: summary.title,
    label: `${summary.count} of ${counts.arrivals}`,
    jobs: getLatestResults(view).map((job) => (again.has(job.id) ? { ...job, frame, isTicked: true } : job)),
    count: summary.count,
    expected: counts.arrivals,
    keepsLatest: true,
    isPaged: context.isPlayground,
    note: toAlbumNote(summary),
  };
}

export function getDeadLetterProps({ view, isPlayground }: Context): ShelfProps {
  const { deadLetters } = getTopics(view);
  const start = isPlayground ? Math.max(0, deadLetters.size - MAX_SHOWN_JOBS) : 0;
  return {
    title: 'dead letters',
    shortTitle: 'DLQ',
    jobs: deadLetters.slice(start, start + MAX_SHOWN_JOBS).map(({ itemId }) => ({ id: itemId, isPoison: true })),
    count: deadLetters.size,
    isPaged: isPlayground,
    emptyText: 'none',
    ...(deadLetters.size > 0 && { tone: 'failed' }),
  };
}

export function getFloorProps(context: Context): FloorProps {
  const { lost } = getTotals(context).tracker;
  const ids = [...lost.values()].map(({ itemId }) => itemId).sort((a, b) => a - b);
  const isPaged = context.isPlayground;
  const jobs = (isPaged ? ids.slice(-MAX_SHOWN_JOBS) : ids.slice(0, MAX_SHOWN_JOBS)).map((id) => ({ id }));
  return {
    jobs,
    count: lost.size,
    isPaged,
    falling: [],
    label: `${lost.size} lost`,
    emptyText: ['no record lost', 'none lost'],
  };
}
