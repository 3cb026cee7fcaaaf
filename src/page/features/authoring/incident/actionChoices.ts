import type { Command, WorldView } from '#engine/simulation/kernel/types.ts';
import { getSettingCommands, getSettingName, listOptions } from '#engine/simulation/scenarios/fixRows.ts';
import { type NumberParameter, restartsRun } from '#engine/simulation/scenarios/parameters.ts';
import type { Run } from '#runs/forks/gestures.ts';
import { getPressCommands } from '#runs/playback/pressCommands.ts';
import { listSettings } from './settingFields.ts';

/** Something that can happen in an incident: a number's change, or what a control does at that time. */
export type ActionChoice = { readonly value: string; readonly label: string; readonly group: string } & (
  | { readonly parameter: NumberParameter }
  | { readonly parameter?: undefined; getCommands(view: WorldView): readonly Command[] }
);

export function listActionChoices(run: Run): readonly ActionChoice[] {
  const { world, scenario, playground } = run;
  const { main, others } = listSettings(run);
  const toChanges = (parameters: readonly NumberParameter[], group: string) =>
    parameters
      .filter((parameter) => !restartsRun(parameter, true))
      .map((parameter) => ({ value: parameter.name, label: parameter.label, group, parameter }));
  const presses = [...playground.buttons, ...(playground.cleanupButton ? [playground.cleanupButton] : [])]
    .filter((button) => button.appliesTo?.(scenario.parameters) !== false)
    .map((button) => ({
      value: `press ${button.id}`,
      label: button.label,
      group: 'A fault or a repair',
      getCommands: (view: WorldView) => getPressCommands(button, view),
    }));
  const fixes = playground.fixes.flatMap((row) =>
    listOptions(row, world, scenario.parameters)
      .filter(({ improves }) => improves)
      .map((option) => ({
        value: `fix ${row.id} ${option.id}`,
        label: getSettingName({ row, option }),
        group: 'A fix that your team tried',
        getCommands: (view: WorldView) => getSettingCommands({ row, option }, view.parameters),
      })),
  );
  return [...toChanges(main, 'A number changes'), ...presses, ...fixes, ...toChanges(others, 'Another number changes')];
}
