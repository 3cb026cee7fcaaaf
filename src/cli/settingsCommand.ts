import { formatExactMs } from '#common/format/duration.ts';
import { formatShare } from '#common/format/format.ts';
import { writeParameterText } from '#engine/simulation/scenarios/parameterText.ts';
import type { ParameterDescription, World } from '#engine/simulation/scenarios/types.ts';
import { accept } from '#engine/simulation/scenarios/validation.ts';
import { formatVendorDefault } from '#engine/vendors/formatDefault.ts';
import { getSettingRows, getVendorKeys, getWorldStacks } from '#engine/vendors/lookup.ts';
import { type CliCommand, selectWorlds } from './context.ts';
import { formatTable, wrap, write } from './output.ts';

/** Longer cells wrap, so that the table fits 120 columns. */
const KEYS_WIDTH = 48;
const RANGE_WIDTH = 28;

/** Prints what `--set` takes, as one table for each world. */
export const settingsCommand: CliCommand = async (context) => {
  const worlds = selectWorlds(context);
  if (!worlds.ok) return worlds;
  await write(context.stdout, worlds.value.map(formatWorld).join('\n'));
  return accept(0);
};

function formatWorld({ id, title, parameters }: World): string {
  const rows = parameters.flatMap((parameter) => {
    const cells = [
      [parameter.name],
      describeKeys(id, parameter.name).flatMap((text) => wrap(text, KEYS_WIDTH, '  ')),
      wrap(describeRange(parameter), RANGE_WIDTH, '  '),
      [describeDefault(parameter)],
    ];
    const height = Math.max(...cells.map((lines) => lines.length));
    return Array.from({ length: height }, (_, line) => cells.map((lines) => lines[line] ?? ''));
  });
  const stacks = getWorldStacks(id);
  const heading = [id, title, ...(stacks.length > 0 ? [`stacks: ${stacks.join(', ')}`] : [])].join(' · ');
  const columns = ['Setting', stacks.length > 0 ? 'Vendor keys (their default)' : '', 'Range', 'Default'];
  return `${heading}\n\n${formatTable([columns, ...rows])}`;
}

/** "enable.auto.commit (true; false in kafka-spring)". A key's other spellings follow without the default. */
function describeKeys(world: string, setting: string): readonly string[] {
  return getVendorKeys(world, setting).map((key) => {
    const [first, ...others] = getSettingRows(world, setting).filter(({ keys }) => keys[0] === key);
    if (first === undefined) return key;
    const usual = formatVendorDefault(first);
    const exceptions = others
      .filter((row) => formatVendorDefault(row) !== usual)
      .map((row) => `${formatVendorDefault(row)} in ${row.stacks.join(', ')}`);
    return `${key} (${[usual, ...exceptions].join('; ')})`;
  });
}

function formatAmount(unit: string, value: number): string {
  if (unit === 'probability') return formatShare(value);
  return unit === 'ms' ? formatExactMs(value) : String(value);
}

function describeRange(parameter: ParameterDescription): string {
  switch (parameter.kind) {
    case 'number': {
      const { unit, min, max, words = {} } = parameter;
      const special = Object.entries(words).map(([value, word]) => ` (${value}: ${word})`);
      return `${formatAmount(unit, min)} to ${formatAmount(unit, max)}${special.join('')}`;
    }
    case 'boolean':
      return 'true, false';
    case 'choice':
      return parameter.choices.map(({ value }) => value).join(', ');
    case 'numbers':
      return `up to ${parameter.most} of ${parameter.min} to ${parameter.max}, joined by ~`;
  }
}

function describeDefault(parameter: ParameterDescription): string {
  if (parameter.kind === 'number') return formatAmount(parameter.unit, parameter.default);
  return writeParameterText(parameter.default);
}
