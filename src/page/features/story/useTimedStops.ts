import { useEffect, useEffectEvent, useMemo, useState } from 'react';
import { createStore, type StoreApi } from 'zustand/vanilla';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import type { Stop } from '#engine/simulation/scenarios/types.ts';
import { isRunConditionMet } from '#runs/playback/runCondition.ts';
import { listOwnStops, type OpenedStory } from './openedStory.ts';
import { createPlayhead } from './playhead.ts';
import type { TimedStop } from './steps.ts';

/** How many moments of a run are checked for a stop's condition. */
const SAMPLE_COUNT = 500;
const SLICE_MS = 12;

const isTimed = (stop: Stop): stop is TimedStop => 'atMs' in stop.when;
const byTime = (a: TimedStop, b: TimedStop): number => a.when.atMs - b.when.atMs;

export type OwnSteps = {
  /** In time order. Undefined if the story has the draft's steps. */
  readonly stops: readonly TimedStop[] | undefined;
  /** Their conditions never hold in this run, though they may after an action in the player. */
  readonly unmet: readonly Stop[];
};

const toOwnSteps = (stops: readonly Stop[] | undefined): OwnSteps => ({
  stops: stops?.filter(isTimed).sort(byTime),
  unmet: stops?.filter((stop) => !isTimed(stop)) ?? [],
});

/** Gives each stop the first moment at which its condition holds. */
async function timeStops(
  { request, isPlayground }: OpenedStory,
  stops: readonly Stop[],
  isStopped: () => boolean,
  progress: StoreApi<number>,
) {
  const { session, store, show } = createPlayhead(getSideScenario(request.scenario, 'first'), isPlayground, 0);
  let timed = stops;
  let sliceEndMs = 0;
  for (let sample = 1; sample <= SAMPLE_COUNT && !isStopped() && !timed.every(isTimed);) {
    if (performance.now() > sliceEndMs) {
      await new Promise((resolve) => setTimeout(resolve));
      sliceEndMs = performance.now() + SLICE_MS;
    }
    const micros = Math.round((request.endMicros * sample) / SAMPLE_COUNT);
    show(micros);
    if (store.getState().isSeeking) continue;
    const isMet = ({ when }: Stop) => !('atMs' in when) && isRunConditionMet(when, session.getState());
    timed = timed.map((stop) => (isMet(stop) ? { ...stop, when: { atMs: microsToMs(micros) } } : stop));
    progress.setState(Math.floor((100 * sample) / SAMPLE_COUNT));
    sample++;
  }
  return toOwnSteps(timed);
}

/** `timed` is undefined while the steps' moments are being found. `hasGivenUp` ends the search with those found so far. */
export function useTimedStops(opened: OpenedStory, hasGivenUp = false) {
  const [progress] = useState(() => createStore(() => 0));
  const shouldStop = useEffectEvent(() => hasGivenUp);
  const own = useMemo(() => listOwnStops(opened), [opened]);
  const [steps, setSteps] = useState(() => ((own ?? []).every(isTimed) ? toOwnSteps(own) : undefined));
  useEffect(() => {
    if (steps !== undefined) return;
    const controller = new AbortController();
    const isStopped = () => controller.signal.aborted || shouldStop();
    void timeStops(opened, own!, isStopped, progress).then((found) => controller.signal.aborted || setSteps(found));
    return () => controller.abort();
  }, [opened, own, steps, progress]);
  return { timed: steps, progress };
}
