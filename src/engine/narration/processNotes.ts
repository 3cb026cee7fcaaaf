import { formatMs } from '#common/format/duration.ts';
import { formatList } from '#common/utils/text.ts';
import type { Address, Micros, Parameters, ProcessKind, RunningTimer, WorldTypes } from '../simulation/kernel/types.ts';
import type { KeyFacts } from '../simulation/machines/machineProcess.ts';

export type FactValue = KeyFacts[string];

/** All that notes may read besides a process's data. It has no view of other processes, so a card shows a belief. */
export type NoteContext<P = Parameters> = {
  readonly address: Address;
  readonly state: string;
  readonly parameters: P;
  readonly timers: readonly RunningTimer[];
  /** True time, as in `timers`. */
  readonly nowMicros: Micros;
  /** The process's own wall clock and monotonic clock. */
  readonly clockMicros: Micros;
  readonly elapsedMicros: Micros;
  /** The name of the learner's rule, if the run has one. */
  readonly rule: string | undefined;
  readonly jobNoun: string;
  /** "worker 2", "the queue". */
  getName(address: Address): string;
};

/** Each row has the same keys, which become the columns. `title` heads the rows' labels. */
export type FactTable = {
  readonly title: string;
  readonly rows: readonly { readonly label: string; readonly cells: KeyFacts }[];
};

export type Knowledge = { readonly facts: KeyFacts; readonly table?: FactTable | undefined };

/** The most important first. Those that don't apply are false or undefined. */
export type Sentences = readonly (string | false | undefined)[];

/** What the card of one kind of process says, in the world's usual nouns. */
export type KindNotes<Data = unknown, Disk = unknown, P = Parameters> = {
  /** What it is for. It never states an outcome, which could give a bet away. */
  getPurpose(context: NoteContext<P>): string;
  readMemory(data: Data, context: NoteContext<P>): Knowledge;
  /** For a process that is down. Absent or undefined if it saves nothing. */
  readDisk?(disk: Disk, context: NoteContext<P>): Knowledge | undefined;
  /** What its disk holds before the first write. */
  readonly initialDisk?: Disk;
  /** Replaces `readMemory` under a learner's program. It reads only what the program has reported or received. */
  readProgram?(data: Data, context: NoteContext<P>): KeyFacts;
  /** What a running process does or waits for. It can only try whatever needs another process. */
  describeNow(data: Data, context: NoteContext<P>): Sentences;
};

export type NotesOf<W extends WorldTypes, Kind extends ProcessKind<W>> = KindNotes<
  W['processes'][Kind]['data'],
  W['processes'][Kind]['disk'],
  W['params']
>;

export type ProcessNotes<W extends WorldTypes = WorldTypes> = { readonly [Kind in ProcessKind<W>]: NotesOf<W, Kind> };

type Timers = Pick<NoteContext, 'timers' | 'nowMicros'>;

/** The earliest timer of this name. `hidden` also finds `hidden:7`. */
export function findTimer({ timers }: Timers, name: string): RunningTimer | undefined {
  const prefix = `${name}:`;
  let earliest: RunningTimer | undefined;
  for (const timer of timers) {
    const matches = timer.name === name || timer.name.startsWith(prefix);
    if (matches && (earliest === undefined || timer.dueMicros < earliest.dueMicros)) earliest = timer;
  }
  return earliest;
}

/** "in 1.2 s", "now" or "300 ms ago". */
export function formatRelativeTime(micros: Micros): string {
  if (micros === 0) return 'now';
  const duration = formatMs(Math.ceil(Math.abs(micros) / 1_000));
  return micros > 0 ? `in ${duration}` : `${duration} ago`;
}

export const formatAge = (micros: Micros): string => (micros === 0 ? 'just now' : formatRelativeTime(-micros));

/** When a timer is due, which is in the past only for a frozen process. Undefined if it isn't running. */
export function formatDue(context: Timers, name: string): string | undefined {
  const timer = findTimer(context, name);
  return timer && formatRelativeTime(timer.dueMicros - context.nowMicros);
}

/** A sentence about a timer, if it is running. */
export function describeTimer(context: Timers, name: string, say: (when: string) => string): string | undefined {
  const when = formatDue(context, name);
  return when && say(when);
}

/** Says when the work began. Its end would reveal whether it is going to fail. */
export function describeWork({ timers, nowMicros }: Timers, subject: string): string {
  const timer = timers.find(({ work }) => work);
  return `It’s working on ${subject}${timer ? `, which it started ${formatAge(nowMicros - timer.startedMicros)}` : ''}.`;
}

const MAX_LISTED = 4;

/** "1, 2 and 3", or "1, 2, 3 and 5 more". Undefined if there are none. */
export function formatFew(items: readonly (string | number)[]): string | undefined {
  if (items.length === 0) return undefined;
  if (items.length <= MAX_LISTED) return formatList(items);
  const listed = items.slice(0, MAX_LISTED - 1);
  return formatList([...listed, `${items.length - listed.length} more`]);
}
