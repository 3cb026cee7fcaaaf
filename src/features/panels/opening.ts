import { createContext, useContext } from 'react';
import type { Scenario } from '../../simulation/scenarios/types.ts';
import { useTheSession } from './useSession.ts';

/** How this room opens another run, so that *Back* leads to the one before. */
export const OpeningContext = createContext<((scenario: Scenario) => void) | undefined>(undefined);

/** Whether answers may be given: not before the run has shown what it asks. */
export const AnswersContext = createContext<() => boolean>(() => true);

/** Opens another run; outside a room the session just takes it up. */
export function useOpening(): (scenario: Scenario) => void {
  const session = useTheSession();
  return useContext(OpeningContext) ?? ((scenario) => session.getState().open(scenario));
}
