import { createContext, useContext } from 'react';
import type { Scenario } from '../../simulation/scenarios/types.ts';
import { useTheSession } from './useSession.ts';

/** Opens another scenario so that Back returns to the current one. Provided by the playground. */
export const OpeningContext = createContext<((scenario: Scenario) => void) | undefined>(undefined);

/** Whether answers may be revealed. They are withheld until the run has shown what it asks about. */
export const AnswersContext = createContext<() => boolean>(() => true);

/** Returns a function that opens another scenario. Without a provider, it opens it directly in the session. */
export function useOpening(): (scenario: Scenario) => void {
  const session = useTheSession();
  return useContext(OpeningContext) ?? ((scenario) => session.getState().open(scenario));
}
