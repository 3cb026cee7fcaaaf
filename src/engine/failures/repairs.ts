import { TRUE_RATE_PPM } from '../simulation/kernel/processClock.ts';
import type { Command, ProcessView, WorldView } from '../simulation/kernel/types.ts';
import { getCommands, hasEffect } from '../simulation/scenarios/commands.ts';
import { withDisplayNames } from '../simulation/scenarios/names.ts';
import { createRecovery } from '../simulation/scenarios/recoveries.ts';
import type { World } from '../simulation/scenarios/types.ts';
import type { HarmRules } from './harmRules.ts';

/** Ends a fault. Its name has two parts, such as "Restart" and "worker 2", so that several can share a verb. */
type Repair = {
  /** "worker 2 is down". */
  readonly fault: string;
  readonly verb: string;
  readonly object: string;
  readonly commands: readonly Command[];
};

/** The repairs of the faults that are in force. */
export function listRepairs(
  view: WorldView,
  world: World,
  { faultCommands }: Pick<HarmRules, 'faultCommands'>,
): readonly Repair[] {
  // With an id, `heal` removes a rule of any kind.
  const heals = view.rules().flatMap(({ kind, id }) => (kind === 'awaitedMessage' ? [] : { do: 'heal', id }));
  return [
    ...view.addresses().flatMap((address) => listProcessRepairs(view.process(address)!, world)),
    ...(heals.length === 0
      ? []
      : [{ fault: describeNetwork(view, world), verb: 'Restore', object: 'the network', commands: heals }]),
    ...Object.entries(faultCommands).flatMap(([fault, { repair }]) => {
      const command = createRecovery({ do: fault }, getCommands(world));
      return repair && command && hasEffect(world, view, command)
        ? { fault: 'the outage goes on', ...repair, commands: [command] }
        : [];
    }),
  ];
}

function describeNetwork(view: WorldView, world: World): string {
  const rules = view.rules().filter((rule) => rule.kind !== 'awaitedMessage');
  const links = rules.filter((rule) => rule.kind !== 'partition');
  if (links.length < rules.length) return 'the network is partitioned';
  const names = [...new Set(links.map(({ from, to }) => [from, to].sort().join(' and ')))];
  const state = [...new Set(links.map(({ kind }) => (kind === 'cut' ? 'cut' : 'slow')))].join(' or ');
  return names.length > 1
    ? `${names.length} links are ${state}`
    : `the link between ${withDisplayNames(world, names[0]!)} is ${state}`;
}

function listProcessRepairs(
  { address: target, status, slowFactor, clock }: ProcessView,
  world: World,
): readonly Repair[] {
  const end = (fault: string, verb: string, state: string) => ({
    fault: `${withDisplayNames(world, target)} ${state}`,
    verb,
    object: withDisplayNames(world, target),
    commands: [createRecovery({ do: fault, target })!],
  });
  if (status === 'crashed') return [end('crash', 'Restart', 'is down')];
  return [
    ...(status === 'paused' ? [end('pause', 'Wake', 'is frozen')] : []),
    ...(slowFactor === 1 ? [] : [end('slow', 'Restore the speed of', `is ${slowFactor}× slower`)]),
    ...(clock.ratePpm === TRUE_RATE_PPM ? [] : [end('skew', 'Correct the clock of', 'has a drifting clock')]),
  ];
}
