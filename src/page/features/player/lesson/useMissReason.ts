import { useState } from 'react';
import type { Goal, MissReason } from '#engine/curriculum/goal.ts';
import type { VerdictRule } from '../../../state/runProgress.ts';
import { findMissReason } from '../../lessons/goalAttempt.ts';
import { playToVerdict } from '../../session/playToVerdict.ts';
import { useSession } from '../../session/useSession.ts';

/** Why the open attempt fails. Once it `isOver`, the reason stays while the learner looks back through the run. */
export function useMissReason(goal: Goal, rule: VerdictRule, isOver: boolean): MissReason | undefined {
  const current = useSession((state) => {
    const reason = findMissReason(goal, state);
    if (reason === undefined) return undefined;
    // A right press can look like a wrong one until its effect arrives. The replay is cached until the next press.
    const willWin = playToVerdict(state.world, state.scenario, rule).isRevealed;
    return willWin ? undefined : reason;
  });
  const isAtVerdict = useSession(
    ({ world, scenario, viewMicros }) => isOver && viewMicros >= playToVerdict(world, scenario, rule).atMicros,
  );
  const [kept, setKept] = useState(current);
  const follows = !isOver || isAtVerdict;
  if (follows && kept !== current) setKept(current);
  return kept ?? current;
}
