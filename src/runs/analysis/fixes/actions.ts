import { listRepairs } from '#engine/failures/repairs.ts';
import { getCutOffAddresses } from '#engine/simulation/kernel/partitionSides.ts';
import { TRUE_RATE_PPM } from '#engine/simulation/kernel/processClock.ts';
import type { Address, Command, Micros, ProcessView, Rule, WorldView } from '#engine/simulation/kernel/types.ts';
import { withDisplayNames } from '#engine/simulation/scenarios/names.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { getHarmRules } from '#worlds/registry/harms.ts';
import { startRun } from '../run.ts';

/** What an operator can do about a fault. */
export type OperatorAction = { readonly label: string; readonly commands: readonly Command[] };

/** An action, and a period in which it was available. */
export type TimedAction = OperatorAction & { readonly fromMicros: Micros; readonly toMicros: Micros };

/** The available actions can change only after these entry kinds. */
const FAULT_ENTRY_KINDS = ['crashed', 'restarted', 'paused', 'resumed', 'slowed', 'skewed', 'commandGiven'];

/** All actions that were available before `untilMicros`, latest first. */
export function findActions(scenario: Scenario, world: World, untilMicros: Micros): readonly TimedAction[] {
  const closed: TimedAction[] = [];
  const open = new Map<string, TimedAction>();
  let haveFaultsChanged = false;
  const simulation = startRun(
    scenario,
    { ...world, checkers: [], metrics: [] },
    { onEntry: ({ kind }) => (haveFaultsChanged ||= FAULT_ENTRY_KINDS.includes(kind)) },
  );
  const update = (toMicros: Micros, available: readonly OperatorAction[]) => {
    for (const [label, action] of open) {
      if (available.some((other) => other.label === label)) continue;
      closed.push({ ...action, toMicros });
      open.delete(label);
    }
    for (const { label, commands } of available) {
      // Network faults can accumulate. A command for one that hasn't begun has no effect.
      const { fromMicros = toMicros, commands: earlier = [] } = open.get(label) ?? {};
      const all = new Map([...earlier, ...commands].map((command) => [JSON.stringify(command), command]));
      open.set(label, { label, commands: [...all.values()], fromMicros, toMicros });
    }
  };
  while ((simulation.nextAtMicros() ?? untilMicros) < untilMicros) {
    haveFaultsChanged = false;
    simulation.step();
    if (haveFaultsChanged) update(simulation.nowMicros, getAvailableActions(simulation.view, world));
  }
  update(untilMicros, []);
  return closed.reverse();
}

/**
 * The actions available against the currently active faults: end the fault, or shut down the affected process. Healthy
 * processes are left alone.
 */
export function getAvailableActions(view: WorldView, world: World): readonly OperatorAction[] {
  const { replaceableKinds: replaceable, faultCommands, isStillUseful } = getHarmRules(world.id);
  const all = view.addresses().flatMap((address) => view.process(address) ?? []);
  const cutOff = new Set(view.rules().flatMap(getIsolatedProcesses));
  const isReplaceable = ({ kind, address }: ProcessView) =>
    replaceable.includes(kind) &&
    all.some((candidate) => candidate.kind === kind && candidate.address !== address && candidate.status === 'up');
  return [
    ...listRepairs(view, world, { faultCommands }).map(({ verb, object, commands }) => ({
      label: `${verb} ${object}`,
      commands,
    })),
    ...all
      .filter(
        (process) =>
          process.status !== 'crashed' &&
          (!isHealthy(process) || (cutOff.has(process.address) && !isStillUseful?.(process.address, view))) &&
          isReplaceable(process),
      )
      .map(({ address: target }) => ({
        label: `Kill ${withDisplayNames(world, target)}`,
        commands: [{ do: 'crash', target }],
      })),
  ];
}

const isHealthy = ({ status, slowFactor, clock }: ProcessView): boolean =>
  status === 'up' && slowFactor === 1 && clock.ratePpm === TRUE_RATE_PPM;

/** The ends of a faulty link, or the processes that a partition cuts off. */
function getIsolatedProcesses(rule: Rule): readonly Address[] {
  if (rule.kind === 'awaitedMessage') return [];
  return rule.kind === 'partition' ? getCutOffAddresses(rule.sides) : [rule.from, rule.to];
}
