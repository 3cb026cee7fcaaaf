import type { Scenario } from '../simulation/scenarios/types.ts';
import { worldIndex } from '../worlds/worldIndex.ts';

type Open = (scenario: Scenario) => void;

let room: Open | undefined;
let onItsWay: Scenario | undefined;

/** Runs that no link can carry. They open in the room that stands here, or in the next one, in the place of what its address names. */
export const longRuns = {
  open(scenario: Scenario): void {
    if (room !== undefined) return room(scenario);
    onItsWay = scenario;
    const presets = worldIndex.find(({ world }) => world === scenario.world)?.presets ?? [];
    location.hash = `#/play?s=${scenario.preset ?? presets[0]}`;
  },
  onItsWay: (): Scenario | undefined => onItsWay,
  arrived(): void {
    onItsWay = undefined;
  },
  /** A room takes them. Answers how it leaves. */
  receive(open: Open): () => void {
    room = open;
    return () => {
      if (room === open) room = undefined;
    };
  },
};
