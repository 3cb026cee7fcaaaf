import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Session } from '#runs/playback/session.ts';
import type { Election } from '#worlds/raft/explanations/electionCard/election.ts';
import { ElectionReader, type ElectionStart } from '#worlds/raft/explanations/electionCard/electionReader.ts';
import { CAST_VOTE, GRANT_VOTE } from '#worlds/raft/model/protocol/rules.ts';
import type { RaftTraceEntry, RaftView } from '#worlds/raft/model/types.ts';
import { hasElections } from '../../session/cards/elections.ts';

/** `event` is the last one that has been replayed. */
type Reading = { readonly truncations: number; event: number; reader?: ElectionReader };

/** So that playing and stepping replay only the new events. */
const cache = new WeakMap<ElectionStart, Reading>();

/** The starts of the elections and pre-votes that the run has executed, in order. */
export function listElections(session: Session, candidate?: Address): readonly ElectionStart[] {
  if (!hasElections(session.getState())) return [];
  return (session.history().eventLog.entries as readonly RaftTraceEntry[]).filter(
    (entry): entry is ElectionStart =>
      entry.kind === 'electionStarted' && (candidate === undefined || entry.address === candidate),
  );
}

/** An election as it stands after an event, or undefined before its start. Its result is known once it `hasEnded`. */
export function readElection(
  session: Session,
  start: ElectionStart,
  untilEvent: number,
  stopsWhen: 'hasEnded' | 'isSettled' = 'isSettled',
): Election | undefined {
  const history = session.history();
  const truncations = history.truncations.length;
  const cached = cache.get(start);
  const reading: Reading =
    cached?.truncations === truncations && cached.event <= untilEvent
      ? cached
      : { truncations, event: history.keyframePositions().findLast(({ lastId }) => lastId < start.id)!.eventCount };
  cache.set(start, reading);
  const rule = session.getState().scenario.rule?.name;
  const hasCustomRule = rule === GRANT_VOTE.name || rule === CAST_VOTE.name;
  const lastEvent = Math.min(untilEvent, history.frontier.eventCount);
  while (reading.event < lastEvent && !reading.reader?.[stopsWhen]) {
    const event = ++reading.event;
    history.replay(event - 1, event, (entry, view) => {
      if (entry.id === start.id) reading.reader = new ElectionReader(start, view as RaftView, event, hasCustomRule);
      else reading.reader?.add(entry as RaftTraceEntry, view as RaftView, event);
    });
  }
  return reading.reader?.election;
}
