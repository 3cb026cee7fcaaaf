import { useState } from 'react';
import type { Phase } from '#engine/curriculum/step.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { useSession, useSessionStore } from '../../session/useSession.ts';

export type Tuning = {
  /** The controls' values for the next run. */
  readonly parameters: Scenario['parameters'];
  /** They differ from those of the open run. */
  readonly hasChanges: boolean;
  readonly choose: (parameter: string, value: number) => void;
  readonly runAgain: () => void;
};

/**
 * The values of a tuned goal. Before the run they change the open scenario, so that the picture shows them. After a
 * miss they wait for the next run, so that the evidence stays.
 */
export function useTuning(phase: Phase, play: (run: Scenario) => void): Tuning {
  const session = useSessionStore();
  const scenario = useSession((state) => state.scenario);
  const [chosen, setChosen] = useState<Readonly<Record<string, number>>>({});
  const pending = phase === 'verdict' ? chosen : {};
  const parameters = { ...scenario.parameters, ...pending };
  function choose(parameter: string, value: number): void {
    if (phase === 'read') session.getState().setParameter(parameter, value);
    else setChosen({ ...chosen, [parameter]: value });
  }
  return {
    parameters,
    hasChanges: Object.entries(pending).some(([parameter, value]) => scenario.parameters[parameter] !== value),
    choose,
    runAgain: () => play({ ...session.getState().opened, parameters }),
  };
}
