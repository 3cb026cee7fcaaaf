import type { LinkView, OpenedLink } from '../simulation/scenarios/linkFormat.ts';
import type { Scenario } from '../simulation/scenarios/types.ts';
import { worldIndex } from '../worlds/registry/worldIndex.ts';
import { openAfresh } from './navigation.ts';

type OpenHandler = (scenario: Scenario) => void;

let handler: OpenHandler | undefined;
let pending: Pick<OpenedLink, 'scenario' | 'view'> | undefined;

/**
 * Hands over runs that are too long for a link. They open in the mounted playground or, if there is none, in the next
 * one to mount, replacing the scenario in its URL. A run with a view always gets a history entry of its own.
 */
export const longRuns = {
  open(scenario: Scenario, view?: LinkView): void {
    if (handler !== undefined && view === undefined) return handler(scenario);
    pending = { scenario, view: view ?? {} };
    const presets = worldIndex.find(({ world }) => world === scenario.world)?.presets ?? [];
    openAfresh(`#/play?s=${scenario.preset ?? presets[0]}`);
  },
  getPending: () => pending,
  clearPending(): void {
    pending = undefined;
  },
  /** Registers the player's handler. Returns a function that unregisters it. */
  receive(open: OpenHandler): () => void {
    handler = open;
    return () => {
      if (handler === open) handler = undefined;
    };
  },
};
