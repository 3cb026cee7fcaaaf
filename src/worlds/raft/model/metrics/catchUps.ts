import { areConnected } from '#engine/simulation/kernel/network.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { Metric } from '#engine/simulation/metrics/metric.ts';
import { count } from '#engine/simulation/metrics/values.ts';
import { getRunningServer, type LogIndex, type Server } from '../protocol/index.ts';
import type { RaftTraceEntry, RaftView, ReplicatedQueue } from '../types.ts';

/** A running follower that is behind a leader which can reach it. A fault or another leader ends the record. */
export type CatchUp = {
  readonly follower: Address;
  readonly leader: Address;
  readonly sinceMicros: Micros;
  /** How many committed entries it lacks. */
  readonly lag: number;
  /** The snapshots that the leader has begun to send it, and the last index of the latest. */
  readonly snapshots: number;
  readonly snapshotIndex: LogIndex | undefined;
  /** Where the leader's log ended when it went back to sending entries. */
  readonly resumedIndex: LogIndex | undefined;
  /** The fewest and the most entries that have waited to be sent since then. */
  readonly minUnsent: number;
  readonly maxUnsent: number;
  /** Why it gets no closer. Undefined while it catches up normally. */
  readonly stuckBy: 'snapshots' | 'window' | undefined;
};

/** Bad timing can make the first snapshot too old. Needing a third is a loop. */
const LOOP_SNAPSHOTS = 3;
/** The unsent entries must have grown by this many, and by a whole window. A burst of requests adds fewer. */
const MIN_GROWTH = 30;
/** Below this share of their peak, the unsent entries are shrinking. */
const PEAK_SHARE = 0.9;

const ENTRY_KINDS = [
  'committed',
  'snapshotInstalled',
  'steppedDown',
  'crashed',
  'paused',
  'left',
  'diskHung',
  'partitioned',
  'linkCut',
] as const;

type Kind = (typeof ENTRY_KINDS)[number];

export const catchUps: Metric<readonly CatchUp[], ReplicatedQueue, Kind> = {
  id: 'catchUps',
  entryKinds: ENTRY_KINDS,
  start: [],
  step,
  getValues: getCatchUpValues,
};

export function getCatchUpValues(all: readonly CatchUp[]) {
  return [count('stuckFollowers', 'Followers that can’t catch up', all.filter(({ stuckBy }) => stuckBy).length, 'now')];
}

function step(before: readonly CatchUp[], entry: RaftTraceEntry<Kind>, view: RaftView): readonly CatchUp[] {
  const isLeadersCommit = entry.kind === 'committed' && getRunningServer(entry.address, view)?.leadership !== undefined;
  const leader = isLeadersCommit ? entry.address : before[0]?.leader;
  if (leader === undefined) return before;
  const server = getRunningServer(leader, view);
  if (server?.leadership === undefined) return [];
  const after = server.leadership.progress.addresses.flatMap((follower) => {
    const known = before.find((other) => other.follower === follower && other.leader === leader);
    return update(known, { follower, leader, sinceMicros: entry.atMicros }, server, view) ?? [];
  });
  return after.length === 0 && before.length === 0 ? before : after;
}

/** Undefined if the follower has caught up, or if a fault keeps it from trying. */
function update(
  known: CatchUp | undefined,
  start: Pick<CatchUp, 'follower' | 'leader' | 'sinceMicros'>,
  { leadership, disk: { log }, commitIndex }: Server,
  view: RaftView,
): CatchUp | undefined {
  const { mode, sending, nextIndex, matchIndex } = leadership!.progress.get(start.follower)!;
  const { maxEntriesPerAppend, maxInFlightAppends } = view.parameters;
  const window = maxEntriesPerAppend * maxInFlightAppends;
  const unsent = log.lastIndex + 1 - nextIndex;
  const isReplicating = mode === 'replicating';
  const resumedIndex = isReplicating ? (known?.resumedIndex ?? log.lastIndex) : undefined;
  const hasKeptUp = isReplicating && unsent < window && (known === undefined || matchIndex >= resumedIndex!);
  if (hasKeptUp) return undefined;

  const server = getRunningServer(start.follower, view);
  if (server === undefined || server.heldWrites !== undefined || server.commitIndex >= commitIndex) return undefined;
  if (!areConnected(view.rules(), start.leader, start.follower)) return undefined;

  const snapshotIndex = sending?.snapshot.lastIndex ?? known?.snapshotIndex;
  const snapshots = (known?.snapshots ?? 0) + Number(snapshotIndex !== known?.snapshotIndex);
  const needsAnother = sending !== undefined && sending.snapshot.lastIndex < log.snapshotIndex;
  const earlier = known?.resumedIndex === undefined ? undefined : known;
  const minUnsent = Math.min(earlier?.minUnsent ?? unsent, unsent);
  const maxUnsent = Math.max(earlier?.maxUnsent ?? unsent, unsent);
  const isLooping = !isReplicating && snapshots + Number(needsAnother) >= LOOP_SNAPSHOTS;
  const isFallingBack =
    isReplicating && unsent - minUnsent > Math.max(MIN_GROWTH, window) && unsent >= PEAK_SHARE * maxUnsent;
  const stuckBy = isLooping ? 'snapshots' : isFallingBack ? 'window' : undefined;
  const lag = commitIndex - server.commitIndex;
  return { ...start, ...known, lag, snapshots, snapshotIndex, resumedIndex, minUnsent, maxUnsent, stuckBy };
}
