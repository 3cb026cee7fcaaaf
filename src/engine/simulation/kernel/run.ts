import { compareAddresses } from './addresses.ts';
import { EventQueue } from './eventQueue.ts';
import { FoldRunner } from './fold.ts';
import { type Digest, digestEntry, digestHex, startDigest } from './hash.ts';
import { InFlightMessages, type InFlightSnapshot } from './inFlightMessages.ts';
import { invariant } from './invariant.ts';
import { LinkCache } from './links.ts';
import type { ScheduledEvent } from './processSlot.ts';
import { copyProcessSlot, FIRST_VERSION, type ProcessSlot, ProcessSlotView } from './processSlot.ts';
import { draw, drawFromHash } from './random.ts';
import { RandomStreams, type Stream, type StreamCounts } from './streams.ts';
import type { KernelEntryData, KernelEntryKind } from './trace.ts';
import type {
  Address,
  Decider,
  Disruption,
  Fields,
  Fold,
  InFlight,
  KernelWorld,
  Message,
  Micros,
  Parameters,
  ProcessView,
  Rule,
  TraceEntry,
  WorldView,
} from './types.ts';

/** The kind of a world's fact, which the kernel knows only as `string`. A literal doesn't fit, so it must be a kernel kind. */
type FactKind<Kind extends string> = string extends Kind ? Kind : never;

/** A run's inputs and listeners. Listeners affect neither entry ids nor the hash. */
export type KernelRunOptions = {
  readonly world: KernelWorld;
  readonly parameters: Parameters;
  /** An integer from 0 to 2³² − 1. */
  readonly seed: number;
  readonly folds?: readonly Fold[];
  readonly decider?: Decider | undefined;
  /** Called with every trace entry, after the process changed; `view` shows the world as it is then. */
  readonly onEntry?: (entry: TraceEntry, view: WorldView) => void;
  /** Keep the running digest of the trace. */
  readonly hash?: boolean;
};

/** A rolling deploy in progress. */
type Deploy = {
  readonly downMicros: Micros;
  readonly gapMicros: Micros;
  /** The `deployStarted` entry. */
  readonly causeId: number;
  /** The process being replaced. Undefined during the gap between two. */
  readonly current: Address | undefined;
};

/** The complete state of a run at one instant. */
export type RunSnapshot = {
  readonly nowMicros: Micros;
  readonly lastEventMicros: Micros;
  readonly eventCount: number;
  readonly seq: number;
  readonly lastId: number;
  readonly parameters: Parameters;
  readonly slots: readonly ProcessSlot[];
  readonly eventQueue: readonly ScheduledEvent[];
  readonly inFlight: InFlightSnapshot;
  readonly rules: readonly Rule[];
  readonly version: number;
  readonly deploy: Deploy | undefined;
  readonly announcedStops: readonly Address[];
  readonly idCounters: ReadonlyMap<Address, unknown>;
  readonly streams: StreamCounts;
  readonly digest: Digest | undefined;
  readonly folds: readonly unknown[];
};

/** The mutable state of a run, and its trace output. Only the kernel mutates it. */
export class KernelRun {
  readonly world: KernelWorld;
  readonly seed: number;
  readonly initialParameters: Parameters;
  readonly decider: Decider | undefined;
  readonly streams = new RandomStreams();
  readonly links: LinkCache;
  readonly view: WorldView = new KernelRunView(this);
  readonly folds: FoldRunner;
  private readonly onEntry: KernelRunOptions['onEntry'];

  nowMicros: Micros = 0;
  lastEventMicros: Micros = 0;
  eventCount = 0;
  /** The last sequence number assigned to a scheduled event. */
  seq = 0;
  /** The id of the last trace entry. */
  lastId = 0;
  parameters: Parameters;
  rules: readonly Rule[] = [];
  /** The version that a process gets when it boots. Each deploy raises it. */
  version = FIRST_VERSION;
  deploy: Deploy | undefined = undefined;
  /** The addresses whose planned stop the router was told of, until a process boots there. */
  announcedStops: readonly Address[] = [];
  /** `Process.getIdCounters` of the process that last crashed or left at each address. */
  idCounters: ReadonlyMap<Address, unknown> = new Map();
  /** For the router. Empty between events. */
  readonly notices: { readonly about: Address; readonly notice: Message; readonly causeId: number }[] = [];
  /** Likewise for the router, and empty between events. */
  readonly disruptions: Disruption[] = [];
  eventQueue = new EventQueue<ScheduledEvent>();
  slots = new Map<Address, ProcessSlot>();
  /** The addresses of the current processes, in natural order. */
  addresses: readonly Address[] = [];
  inFlight = new InFlightMessages();
  views = new Map<Address, ProcessSlotView>();
  private digest: Digest | undefined;

  constructor({ world, parameters, seed, folds = [], decider, onEntry, hash }: KernelRunOptions) {
    this.world = world;
    this.seed = seed;
    this.initialParameters = parameters;
    this.parameters = parameters;
    this.decider = decider;
    this.links = new LinkCache(world, this.streams);
    this.folds = new FoldRunner(folds);
    this.onEntry = onEntry;
    this.digest = hash === true ? startDigest() : undefined;
  }

  /** Appends a kernel entry or a fact to the trace, and returns its id. */
  emit<Kind extends KernelEntryKind>(
    kind: Kind,
    address: Address,
    causeId: number,
    data: KernelEntryData[Kind],
  ): number;
  emit<Kind extends string>(kind: FactKind<Kind>, address: Address, causeId: number, data: Fields): number;
  emit(kind: string, address: Address, causeId: number, data: Fields): number {
    const id = ++this.lastId;
    const listeners = this.folds.listeners(kind);
    if (listeners.length === 0 && this.digest === undefined && this.onEntry === undefined) return id;
    const entry: TraceEntry = { id, atMicros: this.nowMicros, kind, address, causeId, data };
    if (this.digest !== undefined) this.digest = digestEntry(this.digest, entry);
    this.folds.step(listeners, entry, this.view);
    this.onEntry?.(entry, this.view);
    return id;
  }

  /** Whether anything consumes entries of this kind. If not, they need not be built. */
  hasListeners(kind: string): boolean {
    return this.digest !== undefined || this.onEntry !== undefined || this.folds.listeners(kind).length > 0;
  }

  /** The trace digest so far, as 16 hex digits. Requires the `hash` option. */
  hash(): string {
    invariant(this.digest !== undefined, 'the digest was not asked for');
    return digestHex(this.digest);
  }

  nextDraw(stream: Stream): number {
    return drawFromHash(this.seed, stream.hash, stream.drawn++);
  }

  /** A subject's single draw, which is the same for every caller. */
  readonly fate = (subject: string): number => draw(this.seed, subject, 0);

  getSlot(address: Address): ProcessSlot {
    const slot = this.slots.get(address);
    if (slot === undefined) invariant(false, `nobody is at ${address}`);
    return slot;
  }

  /** Whether the process has neither left nor been replaced. */
  isPresent(slot: ProcessSlot): boolean {
    return this.slots.get(slot.address) === slot;
  }

  /** Rebuilds `addresses` and `views`. Call it after adding or removing a process. */
  reindex(): void {
    this.addresses = [...this.slots.keys()].sort(compareAddresses);
    this.views = new Map(
      this.addresses.map((address) => [address, new ProcessSlotView(this.slots.get(address)!, this)]),
    );
  }

  snapshot(): RunSnapshot {
    const { nowMicros, lastEventMicros, eventCount, seq, lastId, parameters, rules, version, deploy, digest } = this;
    return {
      nowMicros,
      lastEventMicros,
      eventCount,
      seq,
      lastId,
      parameters,
      rules,
      version,
      deploy,
      digest,
      announcedStops: this.announcedStops,
      idCounters: this.idCounters,
      slots: [...this.slots.values()].map(copyProcessSlot),
      eventQueue: this.eventQueue.copy(),
      inFlight: this.inFlight.copy(),
      streams: this.streams.copy(),
      folds: this.folds.copy(),
    };
  }

  restore(snapshot: RunSnapshot): void {
    this.nowMicros = snapshot.nowMicros;
    this.lastEventMicros = snapshot.lastEventMicros;
    this.eventCount = snapshot.eventCount;
    this.seq = snapshot.seq;
    this.lastId = snapshot.lastId;
    this.parameters = snapshot.parameters;
    this.rules = snapshot.rules;
    this.version = snapshot.version;
    this.deploy = snapshot.deploy;
    this.announcedStops = snapshot.announcedStops;
    this.idCounters = snapshot.idCounters;
    this.digest = snapshot.digest;
    this.slots = new Map(snapshot.slots.map((slot) => [slot.address, copyProcessSlot(slot)]));
    this.eventQueue = new EventQueue(snapshot.eventQueue);
    this.inFlight = new InFlightMessages(snapshot.inFlight);
    this.streams.restore(snapshot.streams);
    this.folds.restore(snapshot.folds);
    this.reindex();
  }
}

/** A live, read-only view of a run. */
class KernelRunView implements WorldView {
  constructor(private readonly run: KernelRun) {}
  get nowMicros(): Micros {
    return this.run.nowMicros;
  }
  get parameters(): Parameters {
    return this.run.parameters;
  }
  addresses(): readonly Address[] {
    return this.run.addresses;
  }
  process(address: Address): ProcessView | undefined {
    return this.run.views.get(address);
  }
  inFlight(): readonly InFlight[] {
    return this.run.inFlight.all();
  }
  rules(): readonly Rule[] {
    return this.run.rules;
  }
}
