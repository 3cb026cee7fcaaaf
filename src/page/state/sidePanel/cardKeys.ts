import { microsToMs } from '#engine/simulation/kernel/time.ts';
import type { CardSubject } from '#engine/simulation/scenarios/cardSubject.ts';
import type { LinkView } from '#engine/simulation/scenarios/linkFormat.ts';
import type { Session } from '#runs/playback/session.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { useSidePanel } from './sidePanel.ts';

type CardKeys = Pick<LinkView, 'card' | 'event' | 'ranMs' | 'viewMs' | 'why'>;

/** The furthest event that a session's open election card has shown. */
export const shownElectionEvents = new WeakMap<Session, number>();

/** The link keys that reopen the card and *Why?*. They include the moment while the run is paused, because both depend on it. */
export function getCardKeys(state: Pick<SessionState, 'scenario'> & Partial<SessionState>): CardKeys {
  const { why } = useSidePanel.getState();
  const keys = getOpenCardKeys(state);
  if (why?.scenario !== state.scenario) return keys;
  return {
    viewMs: microsToMs(state.pendingSeekMicros ?? state.viewMicros ?? why.askedMicros),
    ...keys,
    why: why.linkValue,
  };
}

function getOpenCardKeys({ scenario }: Pick<SessionState, 'scenario'>): CardKeys {
  const { card } = useSidePanel.getState();
  // In a workshop, the card may belong to the run of the learner's program instead.
  if (card?.session.getState().scenario !== scenario) return {};
  const { session, ...subject } = card;
  const { playing, viewMicros, pendingSeekMicros, frontierMicros } = session.getState();
  if (playing) return { card: subject };
  const micros = pendingSeekMicros ?? viewMicros;
  // The user can open a message or an election that is ahead of the playhead.
  const looksAhead = (subject.kind === 'message' || subject.kind === 'election') && frontierMicros > micros;
  return {
    card: withShownEvent(subject, session),
    viewMs: microsToMs(micros),
    ...(pendingSeekMicros === undefined && { event: session.getViewEventCount() }),
    ...(looksAhead && { ranMs: microsToMs(frontierMicros) }),
  };
}

function withShownEvent(subject: CardSubject, session: Session): CardSubject {
  if (subject.kind !== 'election') return subject;
  const { kind, id } = subject;
  const shownEvent = shownElectionEvents.get(session) ?? subject.shownEvent ?? 0;
  return shownEvent > session.getState().frame.eventCount ? { kind, id, shownEvent } : { kind, id };
}
