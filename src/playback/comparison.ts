import { createStore, type StoreApi } from 'zustand/vanilla';
import { FRAME_MS, PRESS_MS } from './deck.ts';
import type { Playable } from './player.ts';
import { createSession, type Session, type SessionOptions } from './session.ts';
import type { SessionActions } from './types.ts';

/** The session of the second side, where the scenario has two. */
export type Sides = { readonly second: Session | undefined };

/** Both runs of a scenario on one clock. The page's own session is the first side, and leads. */
export type Comparison = StoreApi<Sides> & {
  /** Drives both with the share of one frame. */
  readonly playable: Playable;
};

/** What the second side answers for itself; all else that is done there is done on both. */
const OWN: readonly string[] = ['advance', 'tell'] satisfies readonly (keyof SessionActions)[];

const comparisons = new WeakMap<Session, Comparison>();

/** Keeps a second session in step with `first` whenever its scenario has two sides, as long as `first` lives. */
export function comparisonOf(first: Session): Comparison {
  const known = comparisons.get(first);
  if (known !== undefined) return known;
  const comparison = createComparison(first);
  comparisons.set(first, comparison);
  return comparison;
}

export function createComparison(first: Session, options: Pick<SessionOptions, 'now'> = {}): Comparison {
  const store = createStore<Sides>(() => ({ second: undefined }));
  /** Set while a frame is drawn: the wall time since the one before. */
  let frameMs: number | undefined;

  function open(): void {
    const { world, opened, scenario, viewMicros, speed, selection } = first.getState();
    if (scenario.compare === undefined) return store.setState({ second: undefined });
    const second = createSession({ ...options, world, scenario: opened, viewMicros, side: 'second' });
    const led = Object.entries(first.getState()).filter(
      ([key, one]) => typeof one === 'function' && !OWN.includes(key),
    );
    second.setState({ ...(Object.fromEntries(led) as Partial<SessionActions>), speed, selection });
    second.follow(first, PRESS_MS, 0);
    store.setState({ second });
  }
  open();

  first.subscribe((state, before) => {
    const { second } = store.getState();
    if (state.opened !== before.opened || (state.scenario.compare === undefined) !== (second === undefined))
      return open();
    if (second === undefined) return;
    if (state.speed !== before.speed || state.selection !== before.selection)
      second.setState({ speed: state.speed, selection: state.selection });
    if (
      state.viewMicros !== before.viewMicros ||
      state.scenario !== before.scenario ||
      state.playing !== before.playing
    )
      second.follow(first, frameMs === undefined ? PRESS_MS : FRAME_MS / 2, frameMs ?? 0);
  });

  function advance(wallMs: number): void {
    const { second } = store.getState();
    if (second === undefined) return first.getState().advance(wallMs);
    // The first side waits for the second.
    if (second.getState().goingMicros !== undefined) second.getState().advance(wallMs);
    if (second.getState().goingMicros !== undefined) return;
    frameMs = wallMs;
    first.getState().advance(wallMs, FRAME_MS / 2);
    frameMs = undefined;
  }

  const state = (): ReturnType<Playable['getState']> => {
    const { playing, goingMicros, pause } = first.getState();
    const { second } = store.getState();
    return { playing, goingMicros: goingMicros ?? second?.getState().goingMicros, pause, advance };
  };

  const playable: Playable = {
    getState: state,
    setState: (change) => first.setState(change),
    subscribe(listener) {
      let before = state();
      const hear = () => {
        const now = state();
        const last = before;
        before = now;
        listener(now, last);
      };
      let stopSecond = store.getState().second?.subscribe(hear);
      const stops = [
        first.subscribe(hear),
        store.subscribe(({ second }) => {
          stopSecond?.();
          stopSecond = second?.subscribe(hear);
          hear();
        }),
      ];
      return () => {
        stopSecond?.();
        for (const stopHearing of stops) stopHearing();
      };
    },
  };

  return Object.assign(store, { playable });
}
