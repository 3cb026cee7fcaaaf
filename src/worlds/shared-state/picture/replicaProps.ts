import type { GaugeSpan } from '#engine/scene/painter.ts';
import { type Badge, EYE_ICON, NO_ENTRY_ICON } from '#engine/scene/shapes/badge.ts';
import type {
  CounterCopy,
  ReplicatedCounterProps,
  ReplicatedTableProps,
} from '#engine/scene/shapes/replicatedStore.ts';
import type { Colour, Label } from '#engine/scene/shapes/rowParts.ts';
import type { RowAppearance } from '#engine/scene/shapes/rowStore.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import { getTimerProgress } from '../../common/picture/sceneHelpers.ts';
import { type CounterCommits, counterCommits } from '../model/metrics/counterCommits.ts';
import type { PhotoRead } from '../model/metrics/photoReads.ts';
import { DATABASE, INITIAL_COUNTER, WORKER } from '../model/protocol/constants.ts';
import { getApp, getCommittedLikes, getDatabase } from '../model/queries.ts';
import { getRow, type Tables } from '../model/sql/tables.ts';
import type { View } from '../model/types.ts';
import { type Context, getAppHue, getPhotoReads } from './context.ts';
import { getCounterDetail, getDatabaseProps } from './databaseProps.ts';

/** After a crash, the replica starts with all that was committed. */
const getReplicaTables = (view: View): Tables =>
  getProcess(view, DATABASE)?.data?.replica?.tables ?? getDatabase(view).committed;

function getTransfer(view: View): GaugeSpan | undefined {
  const database = view.process(DATABASE)!;
  const transfers = database.timers.filter(({ name }) => name.startsWith('apply:'));
  return getTimerProgress(database, transfers.toSorted((a, b) => a.dueMicros - b.dueMicros)[0]);
}

// ————— the counter —————

export function getReplicatedCounterProps(context: Context): ReplicatedCounterProps {
  const { title, summary } = getDatabaseProps(context);
  const { accesses, notes } = getCounterDetail(context);
  return { title, summary, accesses, copies: getCounters(notes, context), transfer: getTransfer(context.view) };
}

const formatLikes = (likes: number): Label => ({ texts: [`${likes} likes`, `${likes}`] });

/** A failed primary stays in view, so that its count can be compared with that of its successor. */
function getCounters(notes: readonly Label[], { view, fold }: Context): [CounterCopy, CounterCopy] {
  const likes = getCommittedLikes(view);
  const copied = Number(getRow(getReplicaTables(view), 'counters', INITIAL_COUNTER.id)!.likes);
  const tone = copied < likes ? 'suspect' : 'soft';
  const primary = { name: 'primary', value: formatLikes(likes), notes };
  const { failedPrimaryLikes } = fold<CounterCommits>(counterCommits.id);
  if (failedPrimaryLikes === undefined) {
    const lag: Label = { texts: [copied < likes ? `${likes - copied} behind` : 'up to date'], tone };
    return [primary, { name: 'replica', value: formatLikes(copied), notes: [lag] }];
  }
  const failed: CounterCopy = {
    name: 'old primary',
    value: formatLikes(failedPrimaryLikes),
    notes: [{ texts: ['failed'], tone: 'failed' }],
    tone: 'failed',
    hasFailed: true,
  };
  if (view.process(DATABASE)?.state === 'failingOver')
    return [failed, { ...primary, name: 'replica', notes: [...notes, { texts: ['takes over'], tone: 'suspect' }] }];
  const newReplica: Label = { texts: [`new replica: ${copied}`, `its copy: ${copied}`], tone };
  return [failed, { ...primary, name: 'new primary', notes: [...notes, newReplica] }];
}

// ————— the photos —————

const READER_HUE = getAppHue(WORKER);
const READ: Badge = { texts: ['read here', 'read'], hue: READER_HUE, icon: { d: EYE_ICON, meaning: 'read here' } };
const STALE_READ: Badge = { ...READ, tone: 'failed' };
const REFUSED_READ: Badge = {
  texts: ['read refused', 'refused'],
  hue: READER_HUE,
  tone: 'suspect',
  isProminent: true,
  icon: { d: NO_ENTRY_ICON, meaning: 'read refused' },
};
const REPLICA_BADGES = { fresh: READ, stale: STALE_READ, retried: REFUSED_READ };

/** A row whose read met the lag outranks finished rows, but not the job at hand. */
const LAGGED_READ_RANK = 0.5;

export const getAnsweringCopy = ({ atReplica }: PhotoRead): 'primary' | 'replica' =>
  atReplica === undefined || atReplica === 'retried' ? 'primary' : 'replica';

/** Each row keeps the mark of its latest read. The copy that answered is tinted while the worker has that job. */
export function getReplicatedTableProps(context: Context): ReplicatedTableProps {
  const { view } = context;
  const { title, summary, tables } = getDatabaseProps(context);
  const [photos, ...otherTables] = tables;
  const findRead = (id: number | undefined) => getPhotoReads(context).findLast(({ itemId }) => itemId === id);
  const pairs = photos!.rows.map((row) => getRowPair(row, findRead(row.job.id), view));
  const current = findRead(getApp(view, WORKER)?.data?.variables.itemId);
  const getCopy = (name: 'primary' | 'replica') => {
    const colour: Colour = current && getAnsweringCopy(current) === name ? { hue: READER_HUE } : {};
    return { ...colour, name, rows: pairs.map((pair) => pair[name]) };
  };
  return { title, summary, otherTables, copies: [getCopy('primary'), getCopy('replica')], transfer: getTransfer(view) };
}

function getRowPair(
  row: RowAppearance,
  read: PhotoRead | undefined,
  view: View,
): Record<'primary' | 'replica', RowAppearance> {
  const { id } = row.job;
  const outcome = read?.atReplica;
  const isCopied = getRow(getReplicaTables(view), 'photos', id) !== undefined;
  const hasLagged = !isCopied || outcome === 'stale' || outcome === 'retried';
  const rank = hasLagged ? Math.max(row.rank, LAGGED_READ_RANK) : row.rank;
  return {
    primary: { ...row, rank, badge: read && getAnsweringCopy(read) === 'primary' ? READ : undefined },
    replica: {
      ...describeReplicaRow(isCopied, outcome),
      job: isCopied ? row.job : { id, isInTransit: true },
      rank,
      isUncommitted: !isCopied,
      badge: outcome && REPLICA_BADGES[outcome],
    },
  };
}

function describeReplicaRow(isCopied: boolean, outcome: PhotoRead['atReplica']): Label {
  if (!isCopied) return { texts: ['not here yet', 'not yet'], tone: outcome === 'stale' ? 'failed' : 'suspect' };
  if (outcome === 'stale') return { texts: ['came too late', 'too late'], tone: 'failed' };
  return { texts: outcome === 'retried' ? ['came later', 'later'] : ['copied'], tone: 'soft' };
}
