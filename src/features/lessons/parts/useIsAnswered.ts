import { isSameScenario } from '../../../simulation/scenarios/scenario.ts';
import type { Scenario } from '../../../simulation/scenarios/types.ts';
import { useAnsweredStore } from '../../../state/answeredStore.ts';

/** Ignore the author when comparing: a card's run inherits the lesson's. */
const withoutAuthor = ({ by: _, ...run }: Scenario): Scenario => run;

/** Whether the user has seen the answer: of any variant of a preset (given its id), or of this exact scenario. */
export const useIsAnswered = (target: string | Scenario | undefined): boolean =>
  useAnsweredStore(({ runs }) => {
    if (target === undefined) return false;
    if (typeof target === 'string') return runs.some((run) => run.preset === target);
    return runs.some((run) => isSameScenario(withoutAuthor(run), withoutAuthor(target)));
  });
