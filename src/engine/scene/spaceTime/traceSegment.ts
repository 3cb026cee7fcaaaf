import { isKind } from '../../simulation/kernel/trace.ts';
import type { Address, Message, Micros, Rule, TraceEntry, WorldView } from '../../simulation/kernel/types.ts';
import { getPartitionSides, type Sides } from '../partitionGroups.ts';
import type { MessageAppearance, Tone } from '../scene.ts';
import { findLaneStatus } from './laneStatus.ts';
import type { LaneStatus, LaneWorld } from './laneWorld.ts';
import type { TimeWindow } from './timeWindow.ts';

/** Message outcomes. */
export const IN_FLIGHT = 0;
export const ARRIVED = 1;
/** The recipient was down or did not exist. */
export const LOST_AT_RECIPIENT = 2;
/** Dropped in transit, so it has no arrival time. */
export const LOST_IN_TRANSIT = 3;

/**
 * Message ranks, by importance: acknowledgements, minor messages such as heartbeats, ordinary messages, and decisive
 * ones.
 */
export const RANK_ACK = 0;
export const RANK_MINOR = 1;
export const RANK_ORDINARY = 2;
export const RANK_DECISIVE = 3;

type MessageEnd = { readonly atMicros: Micros; readonly outcome: number };

/** A change of a process's status: "leads term 2", "works on job 3". `status` is undefined for no special status. */
export type StatusChange = {
  /** The trace entry that caused it. */
  readonly id: number;
  readonly address: Address;
  readonly atMicros: Micros;
  /** The status after the change. */
  readonly status: LaneStatus | undefined;
};

/** Entry kinds that are not navigation stops and never change a process's status. */
const IGNORED_KINDS: ReadonlySet<string> = new Set([
  ...['messageDuplicated', 'messageDelayed', 'timerFired', 'diskSynced', 'diskSyncHeard'],
  ...['commandGiven', 'commanded', 'parameterHeard', 'notified'],
]);

/**
 * A segment of the trace, indexed for the space-time diagram: messages and status changes. Stored as parallel arrays,
 * because there can be hundreds of thousands of messages.
 */
export class TraceSegment {
  /** Message columns, in send order. Duplicates share the original's id. */
  readonly ids: number[] = [];
  readonly sent: Micros[] = [];
  readonly from: Address[] = [];
  readonly to: Address[] = [];
  readonly messageAppearances: (MessageAppearance | undefined)[] = [];
  readonly jobIds: (readonly number[] | undefined)[] = [];
  readonly ended: Micros[] = [];
  readonly outcomes: number[] = [];
  readonly ranks: number[] = [];
  /** The number of messages of each rank. */
  readonly counts: [number, number, number, number] = [0, 0, 0, 0];
  /** The latest end time of any finished message. */
  latestEndMicros: Micros = 0;
  readonly changes: StatusChange[] = [];
  /** The partition sides from each time on; empty when there is no partition. */
  readonly partitions: { readonly atMicros: Micros; readonly sides: Sides }[] = [];
  /** Every sender and recipient, and every process with a fault. */
  readonly participants = new Set<Address>();
  /** The ends of messages sent in earlier segments, by id. */
  readonly earlierMessageEnds = new Map<number, MessageEnd>();
  firstId = 0;
  /** Entry columns, indexed by `id - firstId`. */
  readonly atMicros: Micros[] = [];
  readonly addresses: Address[] = [];
  readonly causes: number[] = [];
  /** Whether keyboard navigation along a lane stops at the entry. */
  readonly isStop: boolean[] = [];
  /** Whether the entry ends a message. */
  readonly isEnd: boolean[] = [];
  /** The rows of in-flight messages, by id. */
  private readonly open = new Map<number, number[]>();
  private rules: readonly Rule[] | undefined;
  private readonly statusLabels = new Map<Address, string | undefined>();

  constructor(
    private readonly world: LaneWorld,
    /** Interns equal appearances; can be shared between segments. */
    private readonly appearances = new Map<string, MessageAppearance>(),
  ) {}

  addEntry(entry: TraceEntry, view: WorldView): void {
    const { id, kind, address, atMicros, causeId } = entry;
    // A network rule or a setting can give any process a fault, without an entry of its own.
    if (this.firstId === 0 || view.rules() !== this.rules || kind === 'parameterChanged')
      for (const address of view.addresses()) this.recordStatus(id, address, atMicros, view);
    this.firstId ||= id;
    if (view.rules() !== this.rules) {
      this.rules = view.rules();
      this.partitions.push({ atMicros, sides: getPartitionSides(view) });
    }
    this.atMicros.push(atMicros);
    this.addresses.push(address);
    this.causes.push(causeId);
    this.isStop.push(!IGNORED_KINDS.has(kind) && kind !== 'stateEntered');
    this.isEnd.push(kind === 'messageDelivered' || kind === 'messageDropped');
    if (isKind(entry, 'messageSent')) {
      const { to, message } = entry.data;
      this.send(id, atMicros, address, to, this.getAppearance(message, address, view), this.world.getJobIds?.(message));
    } else if (isKind(entry, 'messageDelivered')) {
      this.end(causeId, { atMicros, outcome: ARRIVED });
    } else if (isKind(entry, 'messageDuplicated')) {
      this.send(entry.data.messageId, atMicros, address, entry.data.to);
    } else if (isKind(entry, 'messageDropped')) {
      const { messageId, reason } = entry.data;
      const outcome = reason === 'recipientDown' || reason === 'noSuchRecipient' ? LOST_AT_RECIPIENT : LOST_IN_TRANSIT;
      this.end(messageId, { atMicros, outcome });
    } else if (!IGNORED_KINDS.has(kind)) {
      this.recordStatus(id, address, atMicros, view);
    }
  }

  private send(
    id: number,
    atMicros: Micros,
    from: Address,
    to: Address,
    appearance?: MessageAppearance,
    jobIds?: readonly number[],
  ): void {
    const row = this.ids.length;
    const original = this.open.get(id);
    this.ids.push(id);
    this.sent.push(atMicros);
    this.from.push(from);
    this.to.push(to);
    this.messageAppearances.push(appearance ?? (original && this.messageAppearances[original[0]!]));
    this.jobIds.push(jobIds ?? (original && this.jobIds[original[0]!]));
    this.ended.push(Number.POSITIVE_INFINITY);
    this.outcomes.push(IN_FLIGHT);
    const rank = getMessageRank(this.messageAppearances[row]);
    this.ranks.push(rank);
    this.counts[rank]!++;
    this.participants.add(from).add(to);
    if (original === undefined) this.open.set(id, [row]);
    else original.push(row);
  }

  private getAppearance(message: Message, from: Address, view: WorldView): MessageAppearance | undefined {
    const appearance = this.world.getLaneAppearance
      ? this.world.getLaneAppearance(message)
      : this.world.getMessageAppearance(message, from, view);
    if (appearance === undefined) return undefined;
    const key = JSON.stringify(appearance);
    const known = this.appearances.get(key);
    if (known === undefined) this.appearances.set(key, appearance);
    return known ?? appearance;
  }

  private end(id: number, { atMicros, outcome }: MessageEnd): void {
    const rows = this.open.get(id);
    if (rows === undefined) {
      this.earlierMessageEnds.set(id, { atMicros, outcome });
      return;
    }
    const row = rows.shift()!;
    if (rows.length === 0) this.open.delete(id);
    this.ended[row] = atMicros;
    this.outcomes[row] = outcome;
    this.latestEndMicros = atMicros;
    if (outcome === ARRIVED) return;
    this.counts[this.ranks[row]!]!--;
    this.counts[RANK_DECISIVE]++;
    this.ranks[row] = RANK_DECISIVE;
  }

  /** The rows of messages that did not end within this segment. */
  inFlightRows(): readonly number[] {
    return [...this.open.values()].flat();
  }

  /** Records a process's status if it has changed. */
  private recordStatus(id: number, address: Address, atMicros: Micros, view: WorldView): void {
    const process = view.process(address);
    if (process === undefined && !this.statusLabels.has(address)) return;
    const status = process && findLaneStatus(process, view, this.world);
    const label = status?.labels[0];
    if (this.statusLabels.has(address) && this.statusLabels.get(address) === label) return;
    this.statusLabels.set(address, label);
    if (status?.faultTone !== undefined) this.participants.add(address);
    this.changes.push({ id, address, atMicros, status });
  }
}

/** The sides of the last partition in a window, even if it heals within the window, so that lanes don't move. */
export function getLastPartition(segments: readonly TraceSegment[], { fromMicros, toMicros }: TimeWindow): Sides {
  let last: Sides = [];
  for (const { atMicros, sides } of segments.flatMap(({ partitions }) => partitions)) {
    if (atMicros > toMicros) break;
    if (sides.length > 0 || atMicros <= fromMicros) last = sides;
  }
  return last;
}

/** The processes that have a fault at some time in a window. The tone is undefined if it ends within the window. */
export function getFaultTones(
  segments: readonly TraceSegment[],
  { fromMicros, toMicros }: TimeWindow,
): ReadonlyMap<Address, Tone | undefined> {
  const tones = new Map<Address, Tone | undefined>();
  for (const { changes } of segments)
    for (const { address, atMicros, status } of changes) {
      if (atMicros > toMicros) break;
      if (status?.faultTone !== undefined) tones.set(address, status.faultTone);
      else if (atMicros <= fromMicros) tones.delete(address);
      else if (tones.has(address)) tones.set(address, undefined);
    }
  return tones;
}

/** Vote requests, votes and rejections are decisive. */
function getMessageRank(appearance: MessageAppearance | undefined): number {
  if (appearance === undefined || (appearance.isMinor && appearance.isHollow && appearance.form === 'dot'))
    return RANK_ACK;
  if (appearance.isRefused || appearance.form === 'diamond' || appearance.form === 'ballot') return RANK_DECISIVE;
  return appearance.isMinor ? RANK_MINOR : RANK_ORDINARY;
}
