import { createStore } from 'zustand/vanilla';
import { toEditableScenario } from '../../playback/editableScenario.ts';
import type { Playable } from '../../playback/frameLoop.ts';
import { createSession, type Session } from '../../playback/session.ts';
import { microsToMs, msToMicros } from '../../simulation/kernel/time.ts';
import type { Micros } from '../../simulation/kernel/types.ts';
import type { Moment } from '../../tours/moment.ts';
import { extendPath, type Path } from '../../tours/path.ts';
import type { Choice, Clip } from '../../tours/screen.ts';
import type { Start, Tour } from '../../tours/tour.ts';

export type TourState = {
  readonly path: Path;
  /** Set while the run plays towards the path's last screen. */
  readonly clip: Clip | undefined;
  /** What the stage draws. */
  readonly session: Session;
};

/** Whether the screen's text and action still wait for the clip's end. */
export const isWatching = ({ clip }: TourState): boolean => clip !== undefined && !clip.isBackground;

/** A clip that would take longer, as after a split vote, plays faster. */
const MAX_CLIP_MS = 7_000;

/** Moves along a tour's screens, and keeps a session at the moment in view. */
export function createTourStore(tour: Tour, firstPath: Path) {
  const sessions = new Map<Start, Session>();
  const store = createStore<TourState>(() => ({ path: firstPath, clip: undefined, session: showStill(firstPath) }));

  function moveSession({ start, scenario }: Moment, viewMicros: Micros, playing: boolean, wallMs = 0): Session {
    const session = sessions.get(start) ?? createSession({ ...start, scenario, viewMicros, isPlayground: false });
    sessions.set(start, session);
    const leader = {
      getEditableScenario: () => toEditableScenario(scenario),
      getState: () => ({ viewMicros, playing }),
    };
    session.follow(leader, Number.POSITIVE_INFINITY, wallMs);
    return session;
  }

  function showStill(path: Path): Session {
    const { moment } = path.at(-1)!;
    return moveSession(moment, moment.micros, false);
  }

  /** Shows a path's last screen without playing anything. */
  function open(path: Path): void {
    store.setState({ path, clip: undefined, session: showStill(path) });
  }

  const skip = (): void => open(store.getState().path);

  function choose(choice: Choice): void {
    const before = store.getState();
    const path = isWatching(before) ? before.path : extendPath(tour, before.path, choice);
    if (path === before.path) return;
    const { clip } = path.at(-1)!;
    if (clip === undefined) return open(path);
    store.setState({ path, clip, session: moveSession(clip.end, clip.fromMicros, true) });
  }

  /** Does the reader's part, skips to the end of a clip, or goes on to the next screen. */
  const next = (): void => (isWatching(store.getState()) ? skip() : choose(null));

  function back(): void {
    const { path } = store.getState();
    if (path.length > 1) open(path.slice(0, -1));
  }

  function getSpeed({ fromMicros, end, speed }: Clip, viewMicros: Micros): number {
    if (microsToMs(end.micros - viewMicros) <= tour.closeUpMs) return Math.min(speed, tour.speed);
    return Math.max(speed, microsToMs(end.micros - fromMicros) / MAX_CLIP_MS);
  }

  function advance(wallMs: number): void {
    const { clip, session } = store.getState();
    if (clip === undefined) return;
    const { viewMicros, speed: currentSpeed, setSpeed } = session.getState();
    const speed = getSpeed(clip, viewMicros);
    // The stage needs the speed to decide which messages are too fast to follow.
    if (speed !== currentSpeed) setSpeed(speed);
    const toMicros = viewMicros + msToMicros(wallMs * speed);
    if (toMicros >= clip.end.micros) skip();
    else moveSession(clip.end, toMicros, true, wallMs);
  }

  const toMotion = ({ clip }: TourState) => ({ playing: clip !== undefined, pendingSeekMicros: undefined });

  /** For the frame loop. Like a playground, a clip goes on where it was after the tab has been hidden. */
  const playable: Playable = {
    getState: () => ({ ...toMotion(store.getState()), isPlayground: true, advance, pause: skip }),
    // The loop calls this only after an error.
    setState: skip,
    subscribe: (listener) => store.subscribe((state, before) => listener(toMotion(state), toMotion(before))),
  };

  /** The controls change their meaning with the screen, and at a clip's end. */
  const subscribeToControls = (onChange: () => void) =>
    store.subscribe((state, before) => {
      if (state.path !== before.path || isWatching(before)) onChange();
    });

  return { ...store, open, choose, next, back, playable, subscribeToControls };
}

export type TourStore = ReturnType<typeof createTourStore>;
