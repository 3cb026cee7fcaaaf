import { performCommand } from './commands.ts';
import { continueDeploy } from './deploy.ts';
import { onMessageArrival, onSyncDue, onTimerDue } from './dispatch.ts';
import { restart, resume, slow } from './faults.ts';
import { assertNever, invariant } from './invariant.ts';
import { notifyRouter, reconcileProcesses, shutDown } from './processes.ts';
import type { ScheduledEvent } from './processSlot.ts';
import { KernelRun, type KernelRunOptions, type RunSnapshot } from './run.ts';
import { peekNextEvent } from './scheduledEvent.ts';
import { SCRIPT_ADDRESS } from './trace.ts';
import type { Address, Command, Json, Micros, Parameters, Rule, ScriptEntry, WorldView } from './types.ts';

/** Everything that determines a run, plus its listeners. */
export type SimulationOptions = KernelRunOptions & {
  /** Sorted by time; equal times keep their order. */
  readonly script: readonly ScriptEntry[];
  /** The state in which the run begins, if the world supports that (`startDisks`). */
  readonly start?: Json | undefined;
  /** The next event after this many throws an `EventLimitError`. Unlimited if absent. */
  readonly maxEvents?: number | undefined;
  /** Called at the first event, and then after every `PROGRESS_EVENTS`. */
  readonly onProgress?: (simulation: Simulation) => void;
};

/** A run needs more events than its `maxEvents`. Unlike an `InvariantError`, it is no bug. */
export class EventLimitError extends Error {
  override name = 'EventLimitError';

  constructor(
    readonly maxEvents: number,
    readonly atMicros: Micros,
  ) {
    super(`more than ${maxEvents} events by ${atMicros / 1000} ms`);
  }
}

/** A run's state at one instant, and its position in the script. */
export type SimulationSnapshot = RunSnapshot & { readonly scriptIndex: number };

/** The `causeId` of entries without a cause: initial process starts and commands. */
const ROOT_CAUSE = 0;

/** Seeds are integers below 2³². */
const SEED_LIMIT = 4_294_967_296;

/** More events than this at one instant indicate a zero-delay loop, which would hang the page or the CLI. */
const MAX_EVENTS_PER_INSTANT = 200_000;

const PROGRESS_EVENTS = 1_024;

/** Creates a run at time 0. All processes have booted, in natural address order, and no event has been executed. */
export function createSimulation(options: SimulationOptions): Simulation {
  return new Simulation(options);
}

/** A discrete-event simulation. Events execute in (at, lane, seq) order, with the script's lane first. */
export class Simulation {
  private readonly run: KernelRun;
  private readonly maxEvents: number;
  private readonly onProgress: SimulationOptions['onProgress'];
  private script: readonly ScriptEntry[];
  private scriptIndex = 0;
  /** Only for the loop guard. It is not part of the run's state, so `restore` resets it. */
  private eventsThisInstant = 0;

  constructor(options: SimulationOptions) {
    invariant(
      Number.isInteger(options.seed) && options.seed >= 0 && options.seed < SEED_LIMIT,
      'the seed is not an integer from 0 to 2^32-1',
    );
    this.run = new KernelRun(options);
    this.script = options.script;
    this.maxEvents = options.maxEvents ?? Number.POSITIVE_INFINITY;
    this.onProgress = options.onProgress;
    reconcileProcesses(this.run, ROOT_CAUSE, getStartDisks(options));
  }

  get view(): WorldView {
    return this.run.view;
  }

  get rules(): readonly Rule[] {
    return this.run.rules;
  }

  get parameters(): Parameters {
    return this.run.parameters;
  }

  /** The current simulated time. */
  get nowMicros(): Micros {
    return this.run.nowMicros;
  }

  /** When the last event was executed. A live action comes after it. */
  get lastEventMicros(): Micros {
    return this.run.lastEventMicros;
  }

  /** Events executed so far: deliveries, timers, disk syncs, commands. */
  get eventCount(): number {
    return this.run.eventCount;
  }

  /** How many trace entries there are so far; their ids are 1 … entryCount. */
  get entryCount(): number {
    return this.run.lastId;
  }

  /** The number of script entries executed. */
  get scriptPosition(): number {
    return this.scriptIndex;
  }

  /** The trace digest so far, as 16 hex digits. Requires the `hash` option. */
  hash(): string {
    return this.run.hash();
  }

  foldState<S>(id: string): S {
    return this.run.folds.state(id) as S;
  }

  /** The time of the next event, or undefined if there is none. */
  nextAtMicros(): Micros | undefined {
    const due = peekNextEvent(this.run)?.at;
    const scripted = this.script[this.scriptIndex]?.atMicros;
    return due === undefined || (scripted !== undefined && scripted <= due) ? scripted : due;
  }

  /** Executes one event. Returns false if there is none. */
  step(): boolean {
    return this.stepUntil(Number.POSITIVE_INFINITY);
  }

  /** Executes all events up to and including `micros`, then advances the time to it. */
  runUntil(micros: Micros): void {
    while (this.stepUntil(micros));
    if (micros > this.run.nowMicros) this.run.nowMicros = micros;
  }

  /**
   * Inserts a script entry after any others at the same time. It must be later than the last executed event, and not in
   * the past.
   */
  schedule(entry: ScriptEntry): void {
    const { nowMicros, lastEventMicros, eventCount } = this.run;
    const isLate = entry.atMicros < nowMicros || (entry.atMicros <= lastEventMicros && eventCount > 0);
    invariant(!isLate, 'an action must come after the last executed event and not before now');
    let index = this.script.length;
    while (index > this.scriptIndex && this.script[index - 1]!.atMicros > entry.atMicros) index--;
    this.script = this.script.toSpliced(index, 0, entry);
  }

  snapshot(): SimulationSnapshot {
    return { ...this.run.snapshot(), scriptIndex: this.scriptIndex };
  }

  /**
   * Restores a snapshot. To branch a run, pass another script that matches the old one in every entry that the snapshot
   * had executed.
   */
  restore(snapshot: SimulationSnapshot, script: readonly ScriptEntry[] = this.script): void {
    this.run.restore(snapshot);
    this.script = script;
    this.scriptIndex = snapshot.scriptIndex;
    this.eventsThisInstant = 0;
  }

  /** Executes the next event if it is due at or before `micros`. Returns whether it did. */
  stepUntil(micros: Micros): boolean {
    const due = peekNextEvent(this.run);
    const scripted = this.script[this.scriptIndex];
    if (scripted !== undefined && (due === undefined || scripted.atMicros <= due.at)) {
      if (scripted.atMicros > micros) return false;
      this.begin(scripted.atMicros);
      this.scriptIndex++;
      executeCommand(this.run, scripted.command);
      if (this.run.notices.length + this.run.disruptions.length > 0) notifyRouter(this.run);
      return true;
    }
    if (due === undefined || due.at > micros) return false;
    this.run.eventQueue.pop();
    this.begin(due.at);
    executeEvent(this.run, due);
    if (this.run.notices.length + this.run.disruptions.length > 0) notifyRouter(this.run);
    return true;
  }

  private begin(at: Micros): void {
    const { run } = this;
    if (at > run.lastEventMicros) this.eventsThisInstant = 0;
    // Check before calling `invariant`: building the message on every event would cost more than the event.
    if (++this.eventsThisInstant > MAX_EVENTS_PER_INSTANT)
      invariant(
        false,
        `time stands still at ${at / 1000} ms: something happens again and again without taking any time`,
      );
    run.nowMicros = at;
    run.lastEventMicros = at;
    if (++run.eventCount > this.maxEvents) throw new EventLimitError(this.maxEvents, at);
    if (run.eventCount % PROGRESS_EVENTS === 1) this.onProgress?.(this);
  }
}

function getStartDisks({ world, parameters, start }: SimulationOptions): ReadonlyMap<Address, unknown> | undefined {
  if (start === undefined) return undefined;
  invariant(world.startDisks !== undefined, `the world ${world.id} takes no given state`);
  return world.startDisks(start, parameters);
}

function executeCommand(run: KernelRun, command: Command): void {
  const id = run.emit('commandGiven', SCRIPT_ADDRESS, ROOT_CAUSE, { command });
  const missed = performCommand(run, command, id);
  if (missed !== undefined) run.emit('commandMissed', SCRIPT_ADDRESS, id, { command, reason: missed });
}

function executeEvent(run: KernelRun, due: ScheduledEvent): void {
  switch (due.what) {
    case 'delivery':
      return onMessageArrival(run, due.seq, due.flight);
    case 'timer':
      return onTimerDue(run, due);
    case 'sync':
      return onSyncDue(run, run.getSlot(due.address), due.seq);
    case 'resume':
      resume(run, due.address, due.causeId);
      return;
    case 'endSlowdown':
      slow(run, due.address, 1, undefined, due.causeId);
      return;
    case 'kill':
      return shutDown(run, run.getSlot(due.address), due.causeId, 'killed');
    case 'restart':
      restart(run, due.address, due.causeId);
      return;
    case 'continueDeploy':
      return continueDeploy(run);
    default:
      assertNever(due);
  }
}
