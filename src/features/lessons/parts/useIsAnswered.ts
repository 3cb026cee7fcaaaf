import { isSameScenario } from '../../../simulation/scenarios/scenario.ts';
import type { Scenario } from '../../../simulation/scenarios/types.ts';
import { useAnsweredStore } from '../../../state/answeredStore.ts';

/** Who wrote it makes no other run: a card's run has the name of the lesson's author. */
const unsigned = ({ by: _, ...run }: Scenario): Scenario => run;

/** Whether the answer was seen: of a library scenario in any form, or of this very run. */
export const useIsAnswered = (asked: string | Scenario | undefined): boolean =>
  useAnsweredStore(({ runs }) => {
    if (asked === undefined) return false;
    if (typeof asked === 'string') return runs.some((run) => run.preset === asked);
    return runs.some((run) => isSameScenario(unsigned(run), unsigned(asked)));
  });
