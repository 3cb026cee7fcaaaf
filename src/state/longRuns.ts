import type { Scenario } from '../simulation/scenarios/types.ts';
import { worldIndex } from '../worlds/registry/worldIndex.ts';

type OpenHandler = (scenario: Scenario) => void;

let handler: OpenHandler | undefined;
let pending: Scenario | undefined;

/**
 * Hands over runs that are too long for a link. They open in the mounted playground or, if there is none, in the next
 * one to mount, replacing the scenario in its URL.
 */
export const longRuns = {
  open(scenario: Scenario): void {
    if (handler !== undefined) return handler(scenario);
    pending = scenario;
    const presets = worldIndex.find(({ world }) => world === scenario.world)?.presets ?? [];
    location.hash = `#/play?s=${scenario.preset ?? presets[0]}`;
  },
  getPending: (): Scenario | undefined => pending,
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
