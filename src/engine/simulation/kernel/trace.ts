import type { StopKind, TerminationReason } from './processView.ts';
import type { Address, Command, Fields, Message, Micros, Parameters } from './values.ts';

/** The address of commands in the trace. */
export const SCRIPT_ADDRESS: Address = 'script';

export type DropReason =
  'partitioned' | 'cut' | 'lost' | 'cutWhileInFlight' | 'recipientDown' | 'noSuchRecipient' | 'byHand';

type NoData = Readonly<Record<never, never>>;

type ParameterChange<P> = {
  [Name in keyof P & string]: { readonly name: Name; readonly value: P[Name] };
}[keyof P & string];

/** The `data` of the entries that the kernel writes, by kind. `README.md` lists their addresses and causes. */
export type KernelEntryData<M = Message, C = Command, P = Parameters> = {
  started: Readonly<{ process: string }>;
  restarted: Readonly<{ process: string }>;
  stateEntered: Readonly<{ state: string; from: string }>;
  messageSent: Readonly<{ to: Address; message: M }>;
  messageDuplicated: Readonly<{ to: Address; messageId: number }>;
  messageDelivered: Readonly<{ from: Address; message: M }>;
  /** `isRefused`: the recipient is down after a planned stop or a process crash, and the router is told of this message. */
  messageDropped: Readonly<{
    from: Address;
    message: M;
    messageId: number;
    reason: DropReason;
    rule?: string;
    isRefused?: true;
  }>;
  messageDelayed: Readonly<{ messageId: number; byMicros: Micros; rule?: string }>;
  timerFired: Readonly<{ name: string }>;
  diskSynced: NoData;
  diskSyncHeard: NoData;
  /** The process is down. `stop` is set if that was planned, and `isProcessOnly` if it crashed and its machine is up. */
  crashed: Readonly<{ stop?: StopKind; isUnhealthy?: true; isProcessOnly?: true }>;
  paused: Readonly<{ forMicros?: Micros }>;
  resumed: Readonly<{ waited: number }>;
  skewed: Readonly<{ offsetMs?: number; ratePpm?: number }>;
  slowed: Readonly<{ factor: number; forMicros?: Micros }>;
  diskWiped: NoData;
  parameterChanged: ParameterChange<P>;
  parameterHeard: Readonly<{ name: keyof P & string }>;
  commandGiven: Readonly<{ command: C }>;
  commandMissed: Readonly<{ command: C; reason: string }>;
  commanded: Readonly<{ command: C }>;
  leaveRequested: NoData;
  left: NoData;
  terminated: Readonly<{ reason: TerminationReason; graceMicros?: Micros }>;
  notified: Readonly<{ about: Address; notice: Message }>;
  deployStarted: Readonly<{ version: number }>;
  deployFinished: Readonly<{ version: number }>;
  partitioned: Readonly<{ id: string; sides: readonly (readonly Address[])[] }>;
  healed: Readonly<{ id: string }>;
  linkCut: Readonly<{ id: string; from: Address; to: Address; bothWays: boolean }>;
  linkSlowed: Readonly<{ id: string; from: Address; to: Address; byMicros: Micros; bothWays: boolean }>;
  linkMended: Readonly<{ id: string }>;
  messageAwaited: Readonly<{ id: string; messageKind?: string; from?: Address; to?: Address; byMicros?: Micros }>;
  messageNotAwaited: Readonly<{ id: string }>;
};

export type KernelEntryKind = keyof KernelEntryData;

export type EntryOfKind<Kind = string, Data = Fields> = {
  readonly id: number;
  readonly atMicros: Micros;
  readonly kind: Kind;
  readonly address: Address;
  /** The id of the entry that led to it; 0 for a root (a process's start, a command). */
  readonly causeId: number;
  readonly data: Data;
};

export type KernelEntry<Kind extends KernelEntryKind = KernelEntryKind> = {
  [K in Kind]: EntryOfKind<K, KernelEntryData[K]>;
}[Kind];

const KERNEL_ENTRY_KINDS: ReadonlySet<string> = new Set(
  Object.keys({
    started: true,
    restarted: true,
    stateEntered: true,
    messageSent: true,
    messageDuplicated: true,
    messageDelivered: true,
    messageDropped: true,
    messageDelayed: true,
    timerFired: true,
    diskSynced: true,
    diskSyncHeard: true,
    crashed: true,
    paused: true,
    resumed: true,
    skewed: true,
    slowed: true,
    diskWiped: true,
    parameterChanged: true,
    parameterHeard: true,
    commandGiven: true,
    commandMissed: true,
    commanded: true,
    leaveRequested: true,
    left: true,
    terminated: true,
    notified: true,
    deployStarted: true,
    deployFinished: true,
    partitioned: true,
    healed: true,
    linkCut: true,
    linkSlowed: true,
    linkMended: true,
    messageAwaited: true,
    messageNotAwaited: true,
  } satisfies Record<KernelEntryKind, true>),
);

export const isKernelEntry = (entry: EntryOfKind): entry is KernelEntry => KERNEL_ENTRY_KINDS.has(entry.kind);

export const isKind = <Kind extends KernelEntryKind>(
  entry: EntryOfKind,
  kind: Kind,
): entry is EntryOfKind<Kind, KernelEntryData[Kind]> => entry.kind === kind;
