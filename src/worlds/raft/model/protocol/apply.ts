import type { RaftEnv } from '../parameters.ts';
import type { Entry, LogIndex } from './entry.ts';
import { chunkFrom, compact, entryAt, termAt } from './log.ts';
import { configurationIn, initialConfiguration } from './membership.ts';
import { note, type Output, send } from './output.ts';
import { type Draft, editDisk, editLeadership, type Server } from './server.ts';
import { rememberReply } from './sessions.ts';
import { type Applied, applyCommand, type StateMachine } from './stateMachine.ts';

type CommandEntry = Extract<Entry, { kind: 'command' }>;

/**
 * Moves the commit index and applies the committed entries in order (dissertation, Figure 3.1: all servers, rule 1).
 */
export function commitTo(server: Draft, index: LogIndex, env: RaftEnv, out: Output): Server {
  if (index <= server.commitIndex) return server;
  note(out, { kind: 'committed', from: server.commitIndex + 1, to: index, term: server.disk.currentTerm });
  server.commitIndex = index;
  applyCommitted(server, env, out);
  return maybeCompact(server, env, out);
}

function applyCommitted(server: Draft, env: RaftEnv, out: Output): void {
  const { log } = server.disk;
  let { machine, lastApplied } = server;
  while (lastApplied < server.commitIndex) {
    const { leadership } = server;
    const isAwaited = leadership !== undefined && leadership.waiting.length > 0;
    const chunk = isAwaited ? undefined : chunkFrom(log, lastApplied + 1);
    if (chunk !== undefined && lastApplied + chunk.length <= server.commitIndex) {
      machine = applyChunk(machine, chunk);
      lastApplied += chunk.length;
      continue;
    }
    const entry = entryAt(log, lastApplied + 1);
    if (entry === undefined) break;
    lastApplied = entry.index;
    if (entry.kind !== 'command') continue;
    const applied = applyCached(machine, entry);
    machine = applied.machine;
    const waiting = leadership?.waiting.find((waiter) => waiter.index === entry.index);
    if (waiting === undefined || leadership === undefined) continue;
    const edited = editLeadership(server);
    edited.waiting = leadership.waiting.filter((waiter) => waiter !== waiting);
    if (waiting.term !== entry.term) continue;
    const { result } = applied;
    const status = result === undefined ? 'sessionExpired' : 'ok';
    out.now.push(send(waiting.client, { kind: 'reply', number: waiting.number, status, leader: env.address, result }));
    if (waiting.ownUse !== undefined && result !== undefined) {
      edited.ownSessions = rememberReply(leadership.ownSessions, waiting.ownUse, result, entry.index);
    }
  }
  server.machine = machine;
  server.lastApplied = lastApplied;
}

/**
 * All servers apply the same entries to the same state, and a restarted server applies them again, so they share the first
 * result. If a broken rule has led to a different state, the cache misses and the command is applied again.
 */
function applyCached(before: StateMachine, entry: CommandEntry): Applied {
  const known = ApplyCache.get(entry);
  if (known?.before === before) return known.applied;
  const applied = applyCommand(before, entry.command, entry.index);
  ApplyCache.set(entry, { before, applied });
  return applied;
}

/** The same for all entries of a chunk at once: a restarted server applies its whole log again. */
const chunkCache = new WeakMap<readonly Entry[], { readonly before: StateMachine; readonly after: StateMachine }>();

function applyChunk(before: StateMachine, chunk: readonly Entry[]): StateMachine {
  const known = chunkCache.get(chunk);
  if (known?.before === before) return known.after;
  let after = before;
  for (const entry of chunk) if (entry.kind === 'command') after = applyCached(after, entry).machine;
  chunkCache.set(chunk, { before, after });
  return after;
}

/**
 * Takes a snapshot when enough entries have been applied since the last one, and deletes entries that it replaces
 * (dissertation §5.1). The last ones may stay, for servers that are only a little behind.
 */
function maybeCompact(server: Server, env: RaftEnv, out: Output): Server {
  const every = env.parameters.snapshotEveryEntries;
  const { log, snapshot } = server.disk;
  const { lastApplied } = server;
  if (every === 0 || lastApplied - (snapshot?.lastIndex ?? 0) < every) return server;
  const kept = env.parameters.entriesKeptAfterSnapshot;
  const compacted = compact(log, Math.max(log.snapshotIndex, lastApplied - kept));
  const deletedTo = compacted.snapshotIndex;
  const initial = initialConfiguration(env.address, env.parameters);
  const { configuration } = configurationIn(log, snapshot, initial, lastApplied);
  if (deletedTo === lastApplied) note(out, { kind: 'snapshotTaken', lastIndex: lastApplied });
  else note(out, { kind: 'snapshotTaken', lastIndex: lastApplied, deletedTo });
  const disk = editDisk(server);
  disk.log = compacted;
  disk.snapshot = {
    lastIndex: lastApplied,
    lastTerm: termAt(log, lastApplied)!,
    configuration,
    machine: server.machine,
  };
  return server;
}

/** The result of an entry, together with the state before it. */
type CachedResult = { readonly before: StateMachine; readonly applied: Applied };

class ReturnsArgument {
  constructor(object: object) {
    // biome-ignore lint/correctness/noConstructorReturn: a subclass then adds its private fields to this very object
    return object;
  }
}

/**
 * Caches a result in a private field of its entry, where no hash, copy or comparison sees it. A `WeakMap` would do the same, but the
 * garbage collector has to go through all of its keys again and again.
 */
class ApplyCache extends ReturnsArgument {
  #known: CachedResult | undefined;

  static get(entry: object): CachedResult | undefined {
    return #known in entry ? entry.#known : undefined;
  }

  static set(entry: object, known: CachedResult): void {
    if (#known in entry) entry.#known = known;
    else if (Object.isExtensible(entry)) new ApplyCache(entry).#known = known;
  }
}
