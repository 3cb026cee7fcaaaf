import { useEffect, useState } from 'react';
import { shallow } from 'zustand/shallow';
import { findNearestIndex, type OutcomeHistory } from '#engine/scene/result/outcomes/outcomeHistory.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { runInSlices } from '../../../../ui/runInSlices.ts';
import { getCounterfactualStore } from '../../../session/counterfactual/counterfactualStore.ts';
import { useSession, useSessionStore } from '../../../session/useSession.ts';
import { getMeterMicros, getOutcomeReader } from './outcomeReader.ts';

const SLICE_MS = 4;
/** Fast playback redraws the charts at most this often. */
const MIN_INTERVAL_MS = 200;

/** The open run's outcomes, read in slices between the frames. Undefined until a new run has its first reading. */
export function useOutcomeHistory(): OutcomeHistory | undefined {
  const session = useSessionStore();
  const opened = useSession((state) => state.opened);
  const [history, setHistory] = useState<OutcomeHistory>();
  useEffect(() => {
    const counterfactualStore = getCounterfactualStore(session);
    let lastRun: readonly unknown[] = [];
    let lastMoment: readonly unknown[] = [];
    let startedMs = 0;
    let cancel: (() => void) | undefined;

    function update(): void {
      const state = session.getState();
      const { scenario, marks, playing, pendingSeekMicros } = state;
      const canRead = state.opened === opened && pendingSeekMicros === undefined;
      const counterfactual = counterfactualStore.read();
      const run = [scenario, marks, state.otherActors, playing, canRead];
      const moment = [counterfactual, getMeterMicros(state, counterfactual)];
      const isTooSoon = playing && performance.now() - startedMs < MIN_INTERVAL_MS;
      if (shallow(run, lastRun) && (isTooSoon || shallow(moment, lastMoment))) return;
      [lastRun, lastMoment, startedMs] = [run, moment, performance.now()];
      cancel?.();
      if (!playing) setHistory((shown) => shown && withPlayhead(shown, pendingSeekMicros ?? state.viewMicros));
      if (canRead)
        cancel = runInSlices(getOutcomeReader(session).read(counterfactual, setHistory), SLICE_MS, setHistory);
    }
    update();
    const subscriptions = [session.subscribe(update), counterfactualStore.subscribe(update)];
    return () => {
      cancel?.();
      for (const unsubscribe of subscriptions) unsubscribe();
      setHistory(undefined);
    };
  }, [session, opened]);
  return history;
}

/** The cursor follows a seek at once, because the next reading may have to wait for a counterfactual. */
function withPlayhead(history: OutcomeHistory, micros: Micros): OutcomeHistory {
  const playheadIndex = findNearestIndex(history, micros);
  return playheadIndex === history.playheadIndex ? history : { ...history, playheadIndex };
}
