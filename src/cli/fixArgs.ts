/* The options that make `run SCENARIO` apply a fix. */

import type { Fix } from '#engine/narration/fix.ts';
import { getReplayOff } from '#engine/simulation/scenarios/logReplay.ts';
import { writeParameterText } from '#engine/simulation/scenarios/parameterText.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';
import type { ParsedArgs } from './options.ts';
import { parseHoldOption, parseSetOption } from './settingOptions.ts';
import type { SelectedSide } from './sides.ts';

/** The run that a fix was found for, and the arguments that loaded it. */
export type FixOrigin = {
  readonly args: ParsedArgs;
  readonly world: World;
  readonly side: SelectedSide;
  readonly keepNames: boolean;
};

const REPEATED_OPTIONS = ['--seed', '--until-ms'];

/**
 * Undefined for a fix that changes no setting. The user's own options are merged in, because an option or a setting
 * can't be given twice.
 */
export function getRunArgs({ changes }: Fix, { args, world, side }: FixOrigin): readonly string[] | undefined {
  const changed = Object.keys(changes);
  if (changed.length === 0) return undefined;
  const ownSettings = parseSetOption(args, world);
  const ownHeld = parseHoldOption(args, world);
  // A fix holds for the whole run, whereas `--set` only gives the first value.
  const scripted = changed.filter((name) =>
    side.scenario.script.some(
      (entry) => entry.do === 'set' && entry.parameter === name && entry.value !== changes[name],
    ),
  );
  const names = new Set([...changed, ...Object.keys(ownSettings.ok ? ownSettings.value : {})]);
  const parameters = { ...side.scenario.parameters, ...getReplayOff(side.scenario, world), ...changes };
  const held = [...scripted, ...(ownHeld.ok ? ownHeld.value : [])];
  return [
    '--set',
    ...[...names].map((name) => `${name}=${writeParameterText(parameters[name]!)}`),
    ...(held.length === 0 ? [] : ['--hold', held.join(',')]),
    ...(side.name === undefined ? [] : ['--side', side.name]),
    ...REPEATED_OPTIONS.flatMap((option) => (args.values.has(option) ? [option, args.values.get(option)!] : [])),
  ];
}

/** Double quotes work in sh, PowerShell and cmd. */
const quote = (arg: string): string => (/^[\w.=~+-]+$/.test(arg) ? arg : `"${arg}"`);

export function formatRunArgs(fix: Fix, origin: FixOrigin): string | undefined {
  const args = getRunArgs(fix, origin);
  return args && `Apply with: ${args.map(quote).join(' ')}`;
}
