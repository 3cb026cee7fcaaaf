import { formatExactMs } from '#common/format/duration.ts';
import { isKernelCommand } from '../kernel/kernelCommand.ts';
import type { Command } from '../kernel/types.ts';
import { getCommandLabel } from './commands.ts';
import { formatParameterValue, formatRate } from './formatParameter.ts';
import { isList } from './json.ts';
import { withDisplayNames } from './names.ts';
import type { World } from './types.ts';

/**
 * A short label for a command, used on the timeline and in the script: "Kill worker 2", "Failure rate: 50%". A spoken
 * label is for screen readers, so it has words in place of symbols.
 */
export function formatCommand(command: Command, world: World, { isSpoken = false } = {}): string {
  if (isKernelCommand(command) && command.do === 'set') {
    const parameter = world.parameters.find(({ name }) => name === command.parameter);
    if (parameter !== undefined) {
      const value = formatParameterValue(parameter, command.value);
      if (parameter.kind === 'numbers' && isList(command.value) && command.value.length > 0)
        return `${parameter.verb} ${value}`;
      return isSpoken ? `Set “${parameter.label}” to ${value}` : `${parameter.label}: ${value}`;
    }
  }
  const label = getCommandLabel(command, world);
  const parts: string[] = [];
  if (typeof command.target === 'string') parts.push(formatTarget(command.target, world));
  if (typeof command.kind === 'string') parts.push(command.kind);
  const ends = [command.from, command.to].map((end) => (typeof end === 'string' ? end : 'anyone'));
  const hasEnds = ends.some((end) => end !== 'anyone');
  if (hasEnds) parts.push(withDisplayNames(world, isSpoken ? `between ${ends.join(' and ')}` : ends.join(' – ')));
  const { sides } = command;
  if (isList(sides) && sides.every(isList))
    parts.push(withDisplayNames(world, sides.map((side) => side.join(', ')).join(isSpoken ? ' apart from ' : ' | ')));
  if (typeof command.item === 'number') parts.push(`job ${command.item}`);
  if (typeof command.ratePerSecond === 'number') parts.push(formatRate(command.ratePerSecond));
  if (typeof command.factor === 'number') parts.push(`${isSpoken ? 'by a factor of' : '×'} ${command.factor}`);
  if (typeof command.forMs === 'number') parts.push(`for ${formatExactMs(command.forMs)}`);
  const waits = [
    ...(typeof command.downMs === 'number' ? [`each stopped for ${formatExactMs(command.downMs)}`] : []),
    ...(typeof command.gapMs === 'number' ? [`${formatExactMs(command.gapMs)} apart`] : []),
  ];
  if (waits.length > 0) return `${label}: ${waits.join(', ')}`;
  if (parts.length === 0) return label;
  const readsAsPhrase = isSpoken && (command.do === 'slow' || (hasEnds && !command.kind));
  if (readsAsPhrase || !label.includes(' ')) return `${label} ${parts.join(' ')}`;
  return `${label}${isSpoken && command.target ? ' on' : ':'} ${parts.join(' ')}`;
}

/** Formats an address or role: "worker 2", "the leader", "any worker". */
export function formatTarget(target: string, world: World): string {
  if (!world.roles.some(({ name }) => name === target)) return withDisplayNames(world, target);
  const role = target.replaceAll('-', ' ');
  return role.startsWith('any ') ? role : `the ${role}`;
}
