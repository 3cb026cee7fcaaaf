import { createStore, type StoreApi } from 'zustand/vanilla';
import { shallow } from 'zustand/vanilla/shallow';
import type { Playable } from './frameLoop.ts';
import { createSession, type Session, type SessionOptions } from './session.ts';
import { ACTION_BUDGET_MS, getFrameBudgetMs } from './sessionCore.ts';
import type { SessionActions, SessionState } from './types.ts';

/** `second` is the second side's session, if the scenario is a comparison. */
type ComparisonState = { readonly second: Session | undefined };

/** Both runs of a comparison on one clock. The page's own session is the first side, and the second follows it. */
export type ComparisonStore = StoreApi<ComparisonState> & {
  /** Advances both sessions within one frame's time budget. */
  readonly playable: Playable;
};

/** Actions that the second session handles itself. All others are delegated to the first session. */
const NON_DELEGATED_ACTIONS: readonly string[] = [
  'advance',
  'queryEventLog',
] satisfies readonly (keyof SessionActions)[];

/** The state that the second session copies from the first. */
const getSharedState = ({
  speed,
  isAutoSpeed,
  slowMotion,
  isPausedByUser,
  selection,
  stageView,
  selectedSide,
  isOneSideShown,
  highlightedAddresses,
}: SessionState) => ({
  speed,
  isAutoSpeed,
  slowMotion,
  isPausedByUser,
  selection,
  stageView,
  selectedSide,
  isOneSideShown,
  highlightedAddresses,
});

/** A second side that only waits for the first to arrive has none. */
export const hasSeekWork = (session: Session): boolean => session.seekProgress.getState() < 100;

const comparisons = new WeakMap<Session, ComparisonStore>();

/**
 * Returns the cached comparison of `first`, which keeps a second session in sync whenever the scenario has two sides.
 */
export function getComparison(first: Session): ComparisonStore {
  const cached = comparisons.get(first);
  if (cached !== undefined) return cached;
  const comparison = createComparison(first);
  comparisons.set(first, comparison);
  return comparison;
}

export function createComparison(first: Session, options: Pick<SessionOptions, 'now'> = {}): ComparisonStore {
  const store = createStore<ComparisonState>(() => ({ second: undefined }));
  /** Wall time since the previous frame. Only set while a frame advances. */
  let frameMs: number | undefined;

  function openSecondSession(): void {
    const { world, opened, scenario, viewMicros } = first.getState();
    if (scenario.compare === undefined) return store.setState({ second: undefined });
    const second = createSession({ ...options, world, scenario: opened, viewMicros, side: 'second' });
    const delegated = Object.entries(first.getState()).filter(
      ([key, value]) => typeof value === 'function' && !NON_DELEGATED_ACTIONS.includes(key),
    );
    second.setState({
      ...(Object.fromEntries(delegated) as Partial<SessionActions>),
      ...getSharedState(first.getState()),
    });
    second.isRemoteControlled = first.isRemoteControlled;
    second.follow(first, ACTION_BUDGET_MS, 0);
    store.setState({ second });
  }
  openSecondSession();

  first.subscribe((state, before) => {
    const { second } = store.getState();
    if (state.opened !== before.opened || (state.scenario.compare === undefined) !== (second === undefined))
      return openSecondSession();
    if (second === undefined) return;
    if (!shallow(getSharedState(state), getSharedState(before))) second.setState(getSharedState(state));
    if (
      state.viewMicros !== before.viewMicros ||
      state.pendingSeekMicros !== before.pendingSeekMicros ||
      state.scenario !== before.scenario ||
      state.playing !== before.playing
    )
      second.follow(first, frameMs === undefined ? ACTION_BUDGET_MS : getFrameBudgetMs(frameMs) / 2, frameMs ?? 0);
  });

  function advance(wallMs: number): void {
    const { second } = store.getState();
    if (second === undefined) return first.getState().advance(wallMs);
    // The first side waits for the second.
    if (hasSeekWork(second)) second.getState().advance(wallMs);
    if (hasSeekWork(second)) return;
    frameMs = wallMs;
    first.getState().advance(wallMs, getFrameBudgetMs(wallMs) / 2);
    frameMs = undefined;
  }

  const state = (): ReturnType<Playable['getState']> => {
    const { playing, pendingSeekMicros, pause, isPlayground } = first.getState();
    const { second } = store.getState();
    return {
      playing,
      pendingSeekMicros: pendingSeekMicros ?? second?.getState().pendingSeekMicros,
      isPlayground,
      pause,
      advance,
    };
  };

  const playable: Playable = {
    getState: state,
    setState: (change) => first.setState(change),
    subscribe(listener) {
      let before = state();
      const notify = () => {
        const now = state();
        const last = before;
        before = now;
        listener(now, last);
      };
      let unsubscribeSecond = store.getState().second?.subscribe(notify);
      const subscriptions = [
        first.subscribe(notify),
        store.subscribe(({ second }) => {
          unsubscribeSecond?.();
          unsubscribeSecond = second?.subscribe(notify);
          notify();
        }),
      ];
      return () => {
        unsubscribeSecond?.();
        for (const unsubscribe of subscriptions) unsubscribe();
      };
    },
  };

  return Object.assign(store, { playable });
}
