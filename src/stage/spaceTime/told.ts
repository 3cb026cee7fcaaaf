import { isKind } from '../../kernel/trace.ts';
import type { Address, Message, Micros, ProcessView, Rule, TraceEntry, WorldView } from '../../kernel/types.ts';
import { type Sides, sidesOf } from '../islands.ts';
import type { Face } from '../picture.ts';
import type { LaneWorld, Standing } from './laneWorld.ts';
import type { TimeWindow } from './timeWindow.ts';

/** How a message ended. */
export const UNDER_WAY = 0;
export const ARRIVED = 1;
/** Its recipient was down, or there was none. */
export const LOST_AT_END = 2;
/** It was lost on the way: nobody knows where it would have been when. */
export const LOST_ON_WAY = 3;

/** How much a message tells: it only answers; it says that somebody is there; ordinary ones; those that decide something. */
export const ANSWER = 0;
export const COURTESY = 1;
export const ORDINARY = 2;
export const DECISIVE = 3;

type End = { readonly atMicros: Micros; readonly how: number };

/** What somebody began to be: "leads term 2", "works on job 3"; nothing special if absent. */
export type Change = {
  /** The entry that tells it. */
  readonly id: number;
  readonly address: Address;
  readonly atMicros: Micros;
  readonly now: Standing | undefined;
};

/** Kinds that nobody looks for, and after which a process is what it was before. */
const QUIET: ReadonlySet<string> = new Set([
  ...['messageDuplicated', 'messageDelayed', 'timerFired', 'diskSynced', 'diskSyncHeard'],
  ...['commandGiven', 'commanded', 'parameterHeard'],
]);

/**
 * A stretch of the run as the lanes show it: who sent what to whom when, and who was what. In columns, because there can be
 * hundreds of thousands of messages.
 */
export class Told {
  /** Messages in the order in which they were sent; copies of one have its id. */
  readonly ids: number[] = [];
  readonly sent: Micros[] = [];
  readonly from: Address[] = [];
  readonly to: Address[] = [];
  readonly faces: (Face | undefined)[] = [];
  readonly ended: Micros[] = [];
  readonly how: number[] = [];
  readonly ranks: number[] = [];
  /** How many there are of each rank. */
  readonly counts: [number, number, number, number] = [0, 0, 0, 0];
  /** When the last of those that ended did so. */
  latestEndMicros: Micros = 0;
  readonly changes: Change[] = [];
  /** The sides of the network from an instant on; none where it is whole. */
  readonly partings: { readonly atMicros: Micros; readonly sides: Sides }[] = [];
  /** Everybody who sent or got something. */
  readonly partners = new Set<Address>();
  /** The ends of messages that were sent before this stretch, by their ids. */
  readonly endsOfOthers = new Map<number, End>();
  firstId = 0;
  /** Of each entry, by its place after the first id. */
  readonly atMicros: Micros[] = [];
  readonly who: Address[] = [];
  readonly causes: number[] = [];
  /** Whether it is worth a stop of somebody who walks along a lane. */
  readonly isStop: boolean[] = [];
  /** Whether a message ended there. */
  readonly isEnd: boolean[] = [];
  /** The rows of messages that are under way. */
  private readonly open = new Map<number, number[]>();
  private rules: readonly Rule[] | undefined;
  private readonly says = new Map<Address, string | undefined>();

  constructor(
    private readonly world: LaneWorld,
    /** What looks alike is one object, in all stretches that share these. */
    private readonly looks = new Map<string, Face>(),
  ) {}

  hear(entry: TraceEntry, view: WorldView): void {
    const { id, kind, address, atMicros, causeId } = entry;
    if (this.firstId === 0) {
      this.firstId = id;
      for (const one of view.addresses()) this.look(id, one, atMicros, view);
    }
    if (view.rules() !== this.rules) {
      this.rules = view.rules();
      this.partings.push({ atMicros, sides: sidesOf(view) });
    }
    this.atMicros.push(atMicros);
    this.who.push(address);
    this.causes.push(causeId);
    this.isStop.push(!QUIET.has(kind) && kind !== 'stateEntered');
    this.isEnd.push(kind === 'messageDelivered' || kind === 'messageDropped');
    if (isKind(entry, 'messageSent')) {
      this.send(id, atMicros, address, entry.data.to, this.faceOf(entry.data.message, address, view));
    } else if (isKind(entry, 'messageDelivered')) {
      this.end(causeId, { atMicros, how: ARRIVED });
    } else if (isKind(entry, 'messageDuplicated')) {
      this.send(entry.data.messageId, atMicros, address, entry.data.to, undefined);
    } else if (isKind(entry, 'messageDropped')) {
      const { messageId, reason } = entry.data;
      const how = reason === 'recipientDown' || reason === 'noSuchRecipient' ? LOST_AT_END : LOST_ON_WAY;
      this.end(messageId, { atMicros, how });
    } else if (!QUIET.has(kind)) {
      this.look(id, address, atMicros, view);
    }
  }

  private send(id: number, atMicros: Micros, from: Address, to: Address, face: Face | undefined): void {
    const row = this.ids.length;
    const original = this.open.get(id);
    this.ids.push(id);
    this.sent.push(atMicros);
    this.from.push(from);
    this.to.push(to);
    this.faces.push(face ?? (original && this.faces[original[0]!]));
    this.ended.push(Number.POSITIVE_INFINITY);
    this.how.push(UNDER_WAY);
    const rank = rankOf(this.faces[row]);
    this.ranks.push(rank);
    this.counts[rank]!++;
    this.partners.add(from).add(to);
    if (original === undefined) this.open.set(id, [row]);
    else original.push(row);
  }

  private faceOf(message: Message, from: Address, view: WorldView): Face | undefined {
    const face = this.world.faceOf(message, from, view);
    if (face === undefined) return undefined;
    const key = JSON.stringify(face);
    const known = this.looks.get(key);
    if (known === undefined) this.looks.set(key, face);
    return known ?? face;
  }

  private end(id: number, { atMicros, how }: End): void {
    const rows = this.open.get(id);
    if (rows === undefined) {
      this.endsOfOthers.set(id, { atMicros, how });
      return;
    }
    const row = rows.shift()!;
    if (rows.length === 0) this.open.delete(id);
    this.ended[row] = atMicros;
    this.how[row] = how;
    this.latestEndMicros = atMicros;
    if (how === ARRIVED) return;
    this.counts[this.ranks[row]!]!--;
    this.counts[DECISIVE]++;
    this.ranks[row] = DECISIVE;
  }

  /** The rows of messages that have not ended within this stretch. */
  underWay(): readonly number[] {
    return [...this.open.values()].flat();
  }

  /** Notes what somebody is now, if that is something else than before. */
  private look(id: number, address: Address, atMicros: Micros, view: WorldView): void {
    const process = view.process(address);
    if (process === undefined && !this.says.has(address)) return;
    const now = process && this.standingOf(process);
    const says = now?.says[0];
    if (this.says.has(address) && this.says.get(address) === says) return;
    this.says.set(address, says);
    this.changes.push({ id, address, atMicros, now });
  }

  private standingOf(process: ProcessView): Standing | undefined {
    if (process.status === 'crashed') return CRASHED;
    if (process.status === 'paused') return PAUSED;
    // Before it has booted it knows nothing.
    return process.data === undefined ? undefined : this.world.standing?.(process);
  }
}

/** The sides of the last partition in a window, also after it has healed there: so lanes keep their places. */
export function sidesIn(told: readonly Told[], { fromMicros, toMicros }: TimeWindow): Sides {
  let last: Sides = [];
  for (const { atMicros, sides } of told.flatMap(({ partings }) => partings)) {
    if (atMicros > toMicros) break;
    if (sides.length > 0 || atMicros <= fromMicros) last = sides;
  }
  return last;
}

/** A question that is put to all, a vote, a refusal: they decide something. */
function rankOf(face: Face | undefined): number {
  if (face === undefined || (face.isCourtesy && face.isHollow && face.form === 'dot')) return ANSWER;
  if (face.isRefused || face.form === 'diamond' || face.form === 'ballot') return DECISIVE;
  return face.isCourtesy ? COURTESY : ORDINARY;
}

const CRASHED: Standing = { says: ['crashed'], tone: 'failed', isDown: true };
const PAUSED: Standing = { says: ['paused'], tone: 'suspect', isDown: true };
