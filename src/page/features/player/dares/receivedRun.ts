import { useStore } from 'zustand';
import { createStore, type StoreApi } from 'zustand/vanilla';
import { maxOf } from '#common/utils/math.ts';
import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { getEntryMicros } from '#runs/playback/editableScenario.ts';
import { toPlaygroundState } from '#runs/playback/playground.ts';
import type { Session } from '#runs/playback/session.ts';
import { getLoadedPreset } from '../../../state/catalogues.ts';
import { readDrafts } from '../../../state/drafts.ts';
import { isTooLongForLink } from '../../../state/links.ts';
import { useFollowing, usePresenter } from '../../../state/liveSession.ts';
import { openLink } from '../../../state/openLink.ts';
import { useSessionStore } from '../../session/useSession.ts';
import { getOwnActions } from './ownActions.ts';

type Arrival = {
  /** The open run came with someone else's actions. */
  readonly isReceived: boolean;
  /** The user has acted in it since, or has asked for its dare. */
  readonly hasTakenOver: boolean;
};

/** Only a run that the user has changed becomes a draft, so a draft tells its author in any tab. */
function isDraftRun({ seed, script }: Scenario): boolean {
  return readDrafts()
    .filter(({ link }) => link.includes(`r=${seed}&`))
    .some(({ link }) => {
      const draft = openLink(link);
      return draft.ok && sortedJson(draft.value.scenario.script) === sortedJson(script);
    });
}

/** Whether the latest action came from another user. Earlier ones are ignored, because a link can be shared back. */
function isOthersRun(session: Session): boolean {
  const { opened, world, isPlayground } = session.getState();
  if (!isPlayground) return false;
  const { own: isAction } = toPlaygroundState(opened, world, getLoadedPreset(opened.preset));
  const actions = opened.script.filter((_, index) => isAction[index]);
  // A run from a file may be too long for a link, and then its story has no address.
  if (actions.length === 0 || isTooLongForLink(opened)) return false;
  const lastMicros = maxOf(actions.map(getEntryMicros));
  const lastGesture = actions.filter((entry) => getEntryMicros(entry) === lastMicros);
  return !lastGesture.some((entry) => getOwnActions(session).has(entry)) && !isDraftRun(opened);
}

function createArrivalStore(session: Session): StoreApi<Arrival> {
  // A playground without dares records its actions too.
  getOwnActions(session);
  const readArrival = () => ({ isReceived: isOthersRun(session), hasTakenOver: session.getState().edited });
  const store = createStore(readArrival);
  session.subscribe(({ opened, edited }, before) => {
    if (opened !== before.opened) store.setState(readArrival());
    else if (edited && !before.edited) store.setState({ hasTakenOver: true });
  });
  return store;
}

const stores = new WeakMap<Session, StoreApi<Arrival>>();

/** Whether the playground shows a run from someone else's link. A live room's run is everyone's. */
export function useReceivedRun() {
  const session = useSessionStore();
  if (!stores.has(session)) stores.set(session, createArrivalStore(session));
  const store = stores.get(session)!;
  const arrival = useStore(store);
  const { isFollowing } = useFollowing();
  const isInRoom = usePresenter() !== undefined || isFollowing;
  const isReceived = arrival.isReceived && !isInRoom;
  return {
    isReceived,
    isDareWaiting: isReceived && !arrival.hasTakenOver,
    showDare: () => store.setState({ hasTakenOver: true }),
  };
}
