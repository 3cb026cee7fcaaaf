import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { Session } from '#runs/playback/session.ts';
import { type FirstCommit, findEntryOn } from '#worlds/raft/picture/entryFate.ts';
import { getRaftView } from '#worlds/raft/picture/raftView.ts';

/** By the trace entry of the commit, because looking into the past replays some events. */
const cache = new WeakMap<TraceEntry, FirstCommit>();

/** Who first committed an index, up to the playhead. It reads the past, which no crash or snapshot can erase. */
export function findFirstCommit(session: Session, index: number): FirstCommit | undefined {
  const { world, frame } = session.getState();
  const history = session.history();
  const commit = history.eventLog.entries.find(({ kind, data }) => kind === 'committed' && Number(data.to) >= index);
  if (commit === undefined || commit.id > frame.entryCount) return undefined;
  const cached = cache.get(commit);
  if (cached?.entry.index === index) return cached;
  const { address: by, atMicros } = commit;
  const findAt = (micros: number) => findEntryOn(getRaftView(world, history.peek(micros).view)!, by, index);
  // The event that commits an entry may also compact it.
  const entry = findAt(atMicros) ?? findAt(Math.max(0, atMicros - 1));
  if (entry === undefined) return undefined;
  cache.set(commit, { by, entry });
  return { by, entry };
}
