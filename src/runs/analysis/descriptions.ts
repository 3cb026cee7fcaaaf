import { formatDuration } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { formatList, uncapitalize } from '#common/utils/text.ts';
import type { FaultMix } from '#engine/simulation/scenarios/faultMix.ts';
import { formatCommand } from '#engine/simulation/scenarios/formatCommand.ts';
import { formatParameterValue } from '#engine/simulation/scenarios/formatParameter.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';
import { FAULT_KIND_LABELS } from './randomFaults.ts';
import { groupWithRecoveries, type ShrinkResult } from './shrink.ts';

/** More actions than this are counted, not listed. */
const MAX_LISTED_ACTIONS = 4;

/** Describes a shrunk scenario in sentences: its actions, process counts and settings. */
export function describeShrinkResult(shrunk: ShrinkResult, world: World): readonly string[] {
  const { scenario, actions, actionsBefore, settings } = shrunk;
  const steps = groupWithRecoveries(scenario.script, world).map(([first]) => {
    const { atMs, ...command } = first!;
    const words = formatCommand(command, world);
    return `${uncapitalize(words)}, at ${formatDuration(atMs * 1_000)}`;
  });
  const of = actions === actionsBefore ? `${actions}` : `${actions} of ${actionsBefore}`;
  const taken =
    actions === 0
      ? 'It takes no action at all.'
      : `It takes ${of} ${actionsBefore === 1 ? 'action' : 'actions'}${actions > MAX_LISTED_ACTIONS ? '' : `: ${steps.join('; ')}`}.`;
  const needed = settings.map((name) => {
    const parameter = world.parameters.find((candidate) => candidate.name === name)!;
    return `${parameter.label}: ${formatParameterValue(parameter, scenario.parameters[name]!)}`;
  });
  return [
    taken,
    ...describeProcessCounts(shrunk, world),
    ...(needed.length === 0 ? [] : [`Needed settings: ${needed.join(' · ')}.`]),
    ...(shrunk.isPartial ? ['There may be a shorter one.'] : []),
  ];
}

/** "1 worker and 2 coordinators are enough." */
function describeProcessCounts({ scenario }: ShrinkResult, world: World): readonly string[] {
  const counts = world.processes.flatMap(({ label, countParameter }) => {
    const count = countParameter === undefined ? undefined : scenario.parameters[countParameter];
    return typeof count === 'number' && count > 0 ? [{ count, label }] : [];
  });
  if (counts.length === 0) return [];
  const all = formatList(counts.map(({ count, label }) => `${count} ${label}${count === 1 ? '' : 's'}`));
  return [`${all} ${counts.length === 1 && counts[0]!.count === 1 ? 'is' : 'are'} enough.`];
}

/** Describes a search that found no violation, without implying that none exists. */
export function describeFruitlessSearch(runs: number, { kinds, everyMs, longestMs }: FaultMix): string {
  const count = formatCounted(runs, 'run');
  if (kinds.length === 0) return `No guarantee was violated in ${count} without faults.`;
  const faults = `${kinds.map((kind) => FAULT_KIND_LABELS[kind]).join(', ')}`;
  const times = `about one every ${formatDuration(everyMs * 1_000)}, each for at most ${formatDuration(longestMs * 1_000)}`;
  return `No guarantee was violated in ${count} with random faults (${faults}; ${times}). Another run may still violate one.`;
}
