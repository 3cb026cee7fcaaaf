import { createContext, useContext } from 'react';
import type { Scenario } from '../../simulation/scenarios/types.ts';
import { useSessionStore } from './useSession.ts';

/** Opens another scenario so that Back returns to the current one. Provided by the playground. */
export const OpenScenarioContext = createContext<((scenario: Scenario) => void) | undefined>(undefined);

/** Whether answers may be revealed. They are withheld until the run has shown what it asks about. */
export const CanRevealAnswersContext = createContext<() => boolean>(() => true);

/** Returns a function that opens another scenario. Without a provider, it opens it directly in the session. */
export function useOpenScenario(): (scenario: Scenario) => void {
  const session = useSessionStore();
  return useContext(OpenScenarioContext) ?? ((scenario) => session.getState().open(scenario));
}
