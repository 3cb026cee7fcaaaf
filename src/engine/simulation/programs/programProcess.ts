import { microsToMs, msToMicros } from '../kernel/time.ts';
import type { Effect, Env, Json, Parameters, Process, ProcessEvent } from '../kernel/types.ts';
import {
  type CallOutcome,
  LimitError,
  type Notice,
  type PendingCall,
  ProgramError,
  type ProgramEvent,
  type ProgramFact,
  type ProgramInput,
  type ProgramOutput,
  RESTART_MICROS,
} from './protocol.ts';

const DEFAULT_PENDING_LIMIT = { count: 500, advice: 'Is an `await` missing?' };
const MAX_STEPS_PER_EVENT = 1_000;
const MAX_DURATION_MS = 86_400_000;
const SEED_LIMIT = 4_294_967_296;

/** What a driver can read and do while it handles one event. */
export type Turn<D, P = Parameters> = {
  readonly env: Env<P>;
  /** Replace it, never mutate it. */
  data: D;
  /** The calls without an outcome, oldest first. */
  readonly pending: readonly PendingCall[];
  emit(...effects: readonly Effect[]): void;
  /** These two do nothing if the call has ended already. The program goes on after the driver has returned. */
  resolve(id: number, value?: Json, subject?: string): void;
  reject(id: number, name: string, message: string): void;
  /** Runs one of the program's handlers. */
  request(id: number, name: string, ...args: readonly Json[]): void;
  /** Starts or replaces the call's one timer, which ends with the call. `work` is stretched by `slow`. */
  startTimer(id: number, ms: number, work?: true): void;
};

/** Turns a program's calls into a world's messages and facts. `D` has the fields that the world's picture and checkers read. */
export type Driver<D, P = Parameters> = {
  /** A program that returns stays down, as under a restart policy of `on-failure`. By default it restarts too. */
  readonly restartsOnlyOnFailure?: true;
  /** How many calls may wait at the same time, and what to tell a learner who has more. */
  readonly pendingLimit?: { readonly count: number; readonly advice: string };
  boot(env: Env<P>, disk: unknown): D;
  getConstants?(env: Env<P>, data: D): { readonly [name: string]: Json };
  /** Also gets `sleep` and `log`. */
  getSubject?(call: PendingCall, data: D): string | undefined;
  /** A call that has a notice takes effect at once, and is never resumed. */
  getNotice?(call: PendingCall, data: D): Notice | undefined;
  /** Throws a `ProgramError` if the arguments are wrong. */
  onCall(turn: Turn<D, P>, call: PendingCall): void;
  onTimer(turn: Turn<D, P>, call: PendingCall): void;
  /** Gets every event but the timers of calls. */
  onEvent(turn: Turn<D, P>, event: ProcessEvent): void;
  /** Called last, when the program waits again. Returns the name of the state that the picture shows. */
  settle(turn: Turn<D, P>): string;
};

type Program = { readonly seed: number; readonly lastId: number; readonly pending: readonly PendingCall[] };

type State<D> = { readonly name: string; readonly data: D & { readonly program: Program } };

/** V8 is several times slower at `{ ...object, field }`, and a program that polls gets here 500,000 times. */
const extend = <A extends object, B extends object>(object: A, fields: B): A & B => Object.assign({}, object, fields);

/** Reads an argument that is a number of milliseconds. */
export function readDuration({ name, args, line }: PendingCall, index: number, fallback?: number): number {
  const ms = args[index] ?? fallback;
  if (typeof ms !== 'number') throw new ProgramError(`${name} needs milliseconds, not ${JSON.stringify(ms)}.`, line);
  return Math.min(MAX_DURATION_MS, Math.max(0, Math.round(ms)));
}

/** A process whose behaviour is a learner's program, or its tape. It has no statechart, because the program is its state machine. */
export function programProcess<D extends object, P = Parameters>(driver: Driver<D, P>): Process<State<D>> {
  return {
    boot(disk, anyEnv) {
      const env = anyEnv as Env<P>;
      const program = { seed: Math.floor(env.random('program') * SEED_LIMIT), lastId: 0, pending: [] };
      const turn = new ProgramTurn(driver, env, driver.boot(env, disk), program);
      turn.inbox.push({ kind: 'start', constants: driver.getConstants?.(env, turn.data) ?? {} });
      return turn.finish();
    },
    handle({ data }, event, env) {
      const turn = new ProgramTurn<D, P>(driver, env as Env<P>, data, data.program);
      const due = event.type === 'timer' ? turn.pending.find(({ id }) => event.name === `call:${id}`) : undefined;
      if (due === undefined) driver.onEvent(turn, event);
      else if (due.name === 'sleep') turn.resolve(due.id);
      else driver.onTimer(turn, due);
      return turn.finish();
    },
    stateName: ({ name }) => name,
    getData: ({ data }) => data,
    inspect: ({ data }) => ({ awaits: data.program.pending.map(({ name, line }) => `${name} in line ${line}`) }),
  };
}

class ProgramTurn<D extends object, P> implements Turn<D, P> {
  readonly inbox: ProgramEvent[] = [];
  pending: readonly PendingCall[];
  private readonly effects: Effect[] = [];
  private readonly seed: number;
  private lastId: number;

  constructor(
    private readonly driver: Driver<D, P>,
    readonly env: Env<P>,
    public data: D,
    program: Program,
  ) {
    this.seed = program.seed;
    this.lastId = program.lastId;
    this.pending = program.pending;
  }

  emit(...effects: readonly Effect[]): void {
    this.effects.push(...effects);
  }

  resolve(id: number, value?: Json, subject?: string): void {
    this.end(id, value === undefined ? {} : { value }, subject);
  }

  reject(id: number, name: string, message: string): void {
    this.end(id, { error: { name, message } });
  }

  request(id: number, name: string, ...args: readonly Json[]): void {
    this.inbox.push({ kind: 'request', id, name, args });
  }

  startTimer(id: number, ms: number, work?: true): void {
    this.emit({ kind: 'startTimer', name: `call:${id}`, afterMicros: msToMicros(ms), work });
  }

  /** Lets the program run until it waits or ends. */
  finish(): { readonly state: State<D>; readonly effects: readonly Effect[] } {
    const { seed, env } = this;
    const [nowMs, elapsedMs] = [microsToMs(env.nowMicros), microsToMs(env.elapsedMicros)];
    for (const [step, event] of this.inbox.entries()) {
      const input: ProgramInput = { process: env.address, seed, nowMs, elapsedMs, ...event };
      const { calls, exit } = env.decider!.decide(input) as ProgramOutput;
      if (step > MAX_STEPS_PER_EVENT)
        throw new ProgramError(
          `This loop never lets time pass within the limit of ${MAX_STEPS_PER_EVENT} calls.`,
          calls[0]?.line,
        );
      for (const call of calls) this.begin(extend(call, { id: ++this.lastId }));
      if (exit === undefined) continue;
      this.note({ ...exit, kind: 'programExited' });
      const isClean = exit.error === undefined;
      const staysDown = isClean && this.driver.restartsOnlyOnFailure;
      this.emit({ kind: 'crash', restartAfterMicros: staysDown ? undefined : RESTART_MICROS, isClean });
      break;
    }
    const name = this.driver.settle(this);
    const program = { seed, lastId: this.lastId, pending: this.pending };
    return { state: { name, data: extend(this.data, { program }) }, effects: this.effects };
  }

  private begin(made: PendingCall): void {
    if (made.name === 'cancel') {
      const sleep = this.pending.find(({ id, name }) => id === made.args[0] && name === 'sleep');
      if (sleep !== undefined) this.remove(sleep, { value: 'cancelled' });
      return;
    }
    const call = extend(made, { subject: this.driver.getSubject?.(made, this.data) });
    const notice = this.driver.getNotice?.(call, this.data);
    const fact = extend(call, { kind: 'programCalled' } as const);
    this.note(notice === undefined ? fact : extend(fact, { notice }));
    if (call.name === 'log') return;
    if (notice !== undefined) return this.driver.onCall(this, call);
    this.pending = [...this.pending, call];
    const { count, advice } = this.driver.pendingLimit ?? DEFAULT_PENDING_LIMIT;
    if (this.pending.length > count)
      throw new LimitError(`More than ${count} calls are waiting at the same time. ${advice}`, call.line);
    // Without a minimum, a loop around `sleep(0)` would stop time.
    if (call.name === 'sleep') this.startTimer(call.id, Math.max(1, readDuration(call, 0)));
    else this.driver.onCall(this, call);
  }

  private end(id: number, outcome: CallOutcome, subject?: string): void {
    const call = this.pending.find((other) => other.id === id);
    if (call === undefined) return;
    this.remove(subject === undefined ? call : extend(call, { subject }), outcome);
    this.inbox.push({ kind: 'resume', id, ...outcome });
  }

  private remove(call: PendingCall, outcome: CallOutcome): void {
    this.pending = this.pending.filter(({ id }) => id !== call.id);
    this.emit({ kind: 'cancelTimer', name: `call:${call.id}` });
    this.note(extend(call, extend(outcome, { kind: 'programResumed' } as const)));
  }

  private note(fact: ProgramFact): void {
    this.emit({ kind: 'note', fact });
  }
}
