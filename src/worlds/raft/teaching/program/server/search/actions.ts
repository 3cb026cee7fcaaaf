import { compareAddresses } from '#engine/simulation/kernel/addresses.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { RaftRun } from '../../../../model/types.ts';
import { ELECTION_MS } from '../director.ts';

/* Reads from a trace what was done to the cluster and who won elections, without what had no effect. */

export type Action = { readonly atMicros: Micros } & Readonly<
  | { kind: 'kill' | 'restart' | 'reboot' | 'freeze' | 'wake' | 'wipe'; servers: readonly Address[] }
  | { kind: 'timeOut'; servers: readonly Address[]; count: number }
  | { kind: 'partition'; sides: readonly (readonly Address[])[] }
  | { kind: 'heal' }
  | { kind: 'link'; from: Address; to: Address; bothWays: boolean; byMs: number | undefined }
  /** Without `byMs`, the messages are dropped. */
  | { kind: 'messages'; message: string; from: Address; to: readonly Address[]; byMs: number | undefined }
  | { kind: 'loss'; share: number }
  | { kind: 'submit'; server: Address; firstJob: number; lastJob: number }
  | { kind: 'win'; server: Address; term: number }
>;

type Entries = RaftRun['entries'];

/** The director's commands are a microsecond apart. */
const SAME_MOMENT_MICROS = 1_000;

/** A slowed clock is left out, because the director only uses it to keep other elections from interfering. */
const SERVER_ACTIONS = {
  crashed: 'kill',
  restarted: 'restart',
  paused: 'freeze',
  resumed: 'wake',
  diskWiped: 'wipe',
} as const;

function readMessageAction(entries: Entries, atMicros: Micros, messageId: number, byMs?: number): Action | undefined {
  const sent = entries[messageId - 1];
  if (sent?.kind !== 'messageSent') return undefined;
  return { kind: 'messages', atMicros, message: sent.data.message.kind, from: sent.address, to: [sent.data.to], byMs };
}

function readAction(entry: Entries[number], entries: Entries): Action | undefined {
  const { atMicros, address } = entry;
  if (entry.kind === 'leaderElected') return { kind: 'win', atMicros, server: address, term: entry.data.term };
  if (entry.kind === 'messageSent') {
    const { message, to } = entry.data;
    if (message.kind !== 'request' || message.operation.op !== 'submit') return undefined;
    const { jobId } = message.operation;
    return { kind: 'submit', atMicros, server: to, firstJob: jobId, lastJob: jobId };
  }
  if (entries[entry.causeId - 1]?.kind !== 'commandGiven') return undefined;
  switch (entry.kind) {
    case 'crashed':
    case 'restarted':
    case 'paused':
    case 'resumed':
    case 'diskWiped':
      return { kind: SERVER_ACTIONS[entry.kind], atMicros, servers: [address] };
    case 'commanded':
      return entry.data.command.do === 'elect'
        ? { kind: 'timeOut', atMicros, servers: [address], count: 1 }
        : undefined;
    case 'partitioned':
      return { kind: 'partition', atMicros, sides: entry.data.sides.map((side) => side.toSorted(compareAddresses)) };
    case 'healed':
    case 'linkMended':
      return { kind: 'heal', atMicros };
    case 'linkCut':
    case 'linkSlowed': {
      const { from, to, bothWays } = entry.data;
      const byMs = entry.kind === 'linkSlowed' ? microsToMs(entry.data.byMicros) : undefined;
      return { kind: 'link', atMicros, from, to, bothWays, byMs };
    }
    case 'messageDelayed':
      return readMessageAction(entries, atMicros, entry.data.messageId, microsToMs(entry.data.byMicros));
    case 'messageDropped':
      return entry.data.reason === 'byHand' ? readMessageAction(entries, atMicros, entry.data.messageId) : undefined;
    case 'parameterChanged':
      return entry.data.name === 'messageLossProbability'
        ? { kind: 'loss', atMicros, share: entry.data.value }
        : undefined;
    default:
      return undefined;
  }
}

const union = (some: readonly Address[], more: readonly Address[]) =>
  [...new Set([...some, ...more])].sort(compareAddresses);

const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

/** One action that says the same as these two in a row. */
function merge(last: Action, next: Action): Action | undefined {
  if (last.kind === 'timeOut' && next.kind === 'timeOut' && isSame(last.servers, next.servers)) {
    const isRetry = microsToMs(next.atMicros - last.atMicros - SAME_MOMENT_MICROS) <= last.count * ELECTION_MS;
    return isRetry ? { ...last, count: last.count + 1 } : undefined;
  }
  if (next.atMicros - last.atMicros > SAME_MOMENT_MICROS) return undefined;
  if (last.kind === 'kill' && next.kind === 'restart' && isSame(last.servers, next.servers))
    return { ...last, kind: 'reboot' };
  if (
    last.kind === 'submit' &&
    next.kind === 'submit' &&
    last.server === next.server &&
    last.lastJob + 1 === next.firstJob
  )
    return { ...last, lastJob: next.lastJob };
  if (last.kind === 'heal' && next.kind === 'heal') return last;
  if (last.kind === 'messages' && next.kind === 'messages') {
    const isAlike = last.message === next.message && last.from === next.from && last.byMs === next.byMs;
    return isAlike ? { ...last, to: union(last.to, next.to) } : undefined;
  }
  if (last.kind === next.kind && last.kind !== 'timeOut' && 'servers' in last && 'servers' in next)
    return { ...last, servers: union(last.servers, next.servers) };
  return undefined;
}

const replacesPartition = ({ kind }: Action): boolean => kind === 'partition' || kind === 'heal';

/** Leaves out a partition or a repair that changes nothing, or that another one replaces at the same moment. */
function withoutIdleChanges(actions: readonly Action[]): Action[] {
  let partition: readonly string[] = [];
  let hasBrokenLink = false;
  return actions.filter((action, index) => {
    if (action.kind === 'link') hasBrokenLink = true;
    if (!replacesPartition(action)) return true;
    const repairsLink = action.kind === 'heal' && hasBrokenLink;
    const sides = action.kind === 'partition' ? action.sides.map(String).sort() : [];
    const next = actions.slice(index + 1).find(replacesPartition);
    const isReplaced = next !== undefined && next.atMicros - action.atMicros <= SAME_MOMENT_MICROS;
    if (!repairsLink && (isReplaced || isSame(partition, sides))) return false;
    if (repairsLink) hasBrokenLink = false;
    partition = sides;
    return true;
  });
}

function mergeAll(actions: readonly Action[]): Action[] {
  const merged: Action[] = [];
  for (const action of actions) {
    const both = merged.length > 0 ? merge(merged.at(-1)!, action) : undefined;
    if (both === undefined) merged.push(action);
    else merged[merged.length - 1] = both;
  }
  return merged;
}

export function listActions(entries: Entries, untilMicros: Micros): readonly Action[] {
  const actions = entries.flatMap((entry) => (entry.atMicros <= untilMicros && readAction(entry, entries)) || []);
  // One merge can make another possible, as when two servers are killed and then restarted.
  return mergeAll(withoutIdleChanges(mergeAll(actions)));
}
