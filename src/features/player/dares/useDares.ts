import { useStore } from 'zustand';
import { describeNeed, describeWindow, findNeed } from '../../../dares/needs.ts';
import { applyTerms } from '../../../simulation/scenarios/terms.ts';
import { toSolvedId, useSolvedDares } from '../../../state/solvedDares.ts';
import { getPlayground } from '../../../state/worldModules.ts';
import { usePlayground } from '../../controls/usePlayground.ts';
import { useSession, useSessionStore } from '../../panels/useSession.ts';
import { getDareStore } from './dareStore.ts';

/** The open set-up's dares. A dare's `stage` is undefined once the run has met them all. */
export function useDares() {
  const store = getDareStore(useSessionStore());
  const { current, progress, justSolved } = useStore(store);
  const playground = usePlayground();
  const solvedIds = useSolvedDares();
  const dares = playground.dares.map((dare, index) => {
    const metCount = progress?.[index]?.metCount ?? 0;
    const isStored = solvedIds.includes(toSolvedId(playground.preset, dare.id));
    return { ...dare, index, name: `Dare ${index + 1}`, metCount, stage: dare.stages[metCount], isStored };
  });
  return { store, dares, current: dares[current]!, justSolved };
}

/** What the current stage needs of a control, or else how long it lasts on the clock. */
export function useNeed(): string | undefined {
  const { index, metCount, stage } = useDares().current;
  return useSession(({ scenario, world, frame: { view } }) => {
    const playground = getPlayground(scenario);
    const need = findNeed(playground, playground.dares[index]!, metCount, view);
    return need ? applyTerms(world, describeNeed(need, view)) : stage && describeWindow(stage, scenario.speed);
  });
}
