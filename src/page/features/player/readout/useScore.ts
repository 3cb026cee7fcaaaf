import { useMemo } from 'react';
import { shallow } from 'zustand/shallow';
import type { CounterfactualResult } from '#runs/forks/counterfactual/counterfactual.ts';
import { getScoreMicros } from '#runs/playback/scoreboard.ts';
import type { Session } from '#runs/playback/session.ts';
import type { Playground } from '#worlds/common/picture/playground.ts';
import { getPlayground } from '../../../state/worldModules.ts';
import { usePlayground } from '../../controls/usePlayground.ts';
import { readRunningCounterfactual, useCounterfactual } from '../../session/counterfactual/useCounterfactual.ts';
import { findRaisedAlarm } from '../../session/score/alarmReading.ts';
import { createScoreReader, type ScoreReading } from '../../session/score/scoreReading.ts';
import { useSessionStore, useUnthrottledSession } from '../../session/useSession.ts';

export type Score = ScoreReading & { readonly counterfactual: CounterfactualResult | undefined };

/** A long seek keeps the last reading, so there is none while a link opens. */
export function useScore(): Score | undefined {
  const session = useSessionStore();
  const playground = usePlayground();
  // It loads the counterfactual, and renders again when that has caught up.
  useCounterfactual(session);
  const getSnapshot = useMemo(() => createSnapshotGetter(session, playground), [session, playground]);
  return useUnthrottledSession(session, getSnapshot);
}

/** The figures change twice a second. A state, such as having no leader, comes and goes in the same frame as the picture. */
function createSnapshotGetter(session: Session, playground: Playground): () => Score | undefined {
  const read = createScoreReader(session, playground);
  let lastInputs: readonly unknown[] = [];
  let score: Score | undefined;
  return () => {
    const state = session.getState();
    if (state.pendingSeekMicros !== undefined || getPlayground(state.scenario) !== playground) return score;
    const counterfactual = readRunningCounterfactual(session);
    const inputs = [
      state.scenario,
      counterfactual ?? getScoreMicros(state),
      findRaisedAlarm(playground.alarms, state)?.alarm,
    ];
    if (!shallow(inputs, lastInputs)) score = { ...read(counterfactual), counterfactual };
    lastInputs = inputs;
    return score;
  };
}
