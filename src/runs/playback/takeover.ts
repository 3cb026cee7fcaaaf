import type { Command, Micros } from '#engine/simulation/kernel/types.ts';
import { getCommands } from '#engine/simulation/scenarios/commands.ts';
import { getFaultEnd, isRecoveryOf } from '#engine/simulation/scenarios/recoveries.ts';
import { isSameScenario } from '#engine/simulation/scenarios/scenario.ts';
import type { Scenario, ScenarioEntry, World } from '#engine/simulation/scenarios/types.ts';
import { isOutage } from '#worlds/registry/worldIndex.ts';
import { type EditableScenario, getEntryMicros, withEntriesDisabled } from './editableScenario.ts';

/* A user who causes a fault in a library scenario takes over from its script. */

export const describeTakeover = (actor?: string): string =>
  `${actor === undefined ? 'You have' : `${actor} has`} taken over. The scenario’s own faults are off.`;

/** The faults that don't last, so that their commands declare no end. */
const ONE_OFF_FAULTS = ['wipeDisk', 'drop', 'delay', 'failover'];

/** The fields by which a recovery names its fault. */
const AIM_FIELDS = ['target', 'from', 'to', 'id'];

export function isFault(command: Command, world: World): boolean {
  const descriptions = getCommands(world);
  const isLasting = getFaultEnd(command.do, descriptions) !== undefined;
  return isLasting
    ? !isRecoveryOf(command.do, command, descriptions)
    : ONE_OFF_FAULTS.includes(command.do) || world.commands.some((own) => own.do === command.do && own.isOneOffFault);
}

/** The script of a real outage is what happened, and any scenario but the library's own is somebody's work. */
export const allowsTakeover = (opened: Scenario, preset: Scenario | undefined): boolean =>
  preset !== undefined && !isOutage(opened.preset) && isSameScenario(opened, preset);

/** Disables the script's faults after a moment, and their recoveries. The recovery of a fault that has begun stays. */
export function withoutLaterFaults(state: EditableScenario, atMicros: Micros, world: World): EditableScenario {
  const { script } = state.scenario;
  const disabled = new Set<number>();
  let open: readonly ScenarioEntry[] = [];
  script.forEach((entry, index) => {
    if (state.own[index] || state.scheduledMs?.includes(entry.atMs)) return;
    if (isFault(entry, world)) {
      if (getEntryMicros(entry) > atMicros) disabled.add(index);
      // A fault with a duration ends by itself.
      if (entry.forMs === undefined) open = [...open, entry];
      return;
    }
    const ended = findEndedFaults(open, entry, world);
    open = open.filter((fault) => !ended.includes(fault));
    const isWithdrawn = (fault: ScenarioEntry) => disabled.has(script.indexOf(fault));
    if (ended.length > 0 && ended.every(isWithdrawn)) disabled.add(index);
  });
  return disabled.size === 0 ? state : withEntriesDisabled(state, disabled);
}

function findEndedFaults(open: readonly ScenarioEntry[], recovery: Command, world: World): readonly ScenarioEntry[] {
  const candidates = open.filter((fault) => isRecoveryOf(fault.do, recovery, getCommands(world)));
  const named = candidates.filter((fault) => AIM_FIELDS.every((key) => (recovery[key] ?? fault[key]) === fault[key]));
  // One of the two may name a role, such as "leader", and the other its address. Then the oldest fault is meant.
  return named.length > 0 ? named : candidates.slice(0, 1);
}
