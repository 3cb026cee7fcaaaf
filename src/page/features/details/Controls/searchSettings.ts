import { getSettingName } from '#engine/simulation/scenarios/fixRows.ts';
import type { ParameterDescription } from '#engine/simulation/scenarios/types.ts';
import { getSettingRows, getSpellings, normalizeKey } from '#engine/vendors/lookup.ts';
import { worldModules } from '../../../state/worldModules.ts';

/**
 * The parameters whose label, name, vendor's key, choices or playground fixes contain the query, ignoring case and
 * separators, and then those whose description does. The query may be a line of a configuration file: its value is ignored.
 */
export function searchSettings(
  world: string,
  parameters: readonly ParameterDescription[],
  query: string,
): readonly ParameterDescription[] {
  const wanted = normalizeKey(query.replace(/[=:].*/, ''));
  const rows =
    worldModules
      .get(world)
      ?.get()
      ?.playgrounds.flatMap(({ fixes }) => fixes) ?? [];
  const settings = rows.flatMap((row) => row.options.map((option) => ({ row, option })));
  const named = parameters.filter((parameter) => {
    const { name, label } = parameter;
    const choices = parameter.kind === 'choice' ? parameter.choices.map((choice) => choice.label) : [];
    const fixes = settings.filter(({ option }) => name in option.values).map(getSettingName);
    const keys = getSettingRows(world, name).flatMap((row) => row.stacks.flatMap((stack) => getSpellings(row, stack)));
    return [label, name, ...keys, ...choices, ...fixes].some((text) => normalizeKey(text).includes(wanted));
  });
  const described = parameters.filter(({ sentence }) => normalizeKey(sentence).includes(wanted));
  return [...new Set([...named, ...described])];
}
