import type { SessionState } from '../../playback/types.ts';
import { microsToMs } from '../../simulation/kernel/time.ts';
import type { LinkView } from '../../simulation/scenarios/linkFormat.ts';
import { useSidePanel } from './sidePanel.ts';

type CardKeys = Pick<LinkView, 'card' | 'event' | 'viewMs' | 'why'>;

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
  const { playing, viewMicros, pendingSeekMicros } = session.getState();
  if (playing) return { card: subject };
  if (pendingSeekMicros !== undefined) return { card: subject, viewMs: microsToMs(pendingSeekMicros) };
  return { card: subject, viewMs: microsToMs(viewMicros), event: session.getViewEventCount() };
}
