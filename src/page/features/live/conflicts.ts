import type { Command, Micros } from '#engine/simulation/kernel/types.ts';
import { getRowParameters } from '#engine/simulation/scenarios/fixRows.ts';
import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { getResolvedCommands } from '#runs/playback/folds.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { getPlayground } from '../../state/worldModules.ts';

/*
 * Tools, links, fixes and some buttons are toggles. When two people go for the same one, the slower tap repeats the first or, if
 * that page has already been updated, reverses it. Neither is what its sender meant.
 */

/** In wall-clock time. It covers a phone's lag and a person's reaction. */
export const CONFLICT_WINDOW_MS = 3_000;

type Toggle = { readonly key: string; readonly value: unknown };

type Action = {
  /** A participant's name; undefined for the presenter. */
  readonly actor: string | undefined;
  readonly commands: readonly Command[];
};

export type PerformedAction = Action & {
  readonly description: string;
  /** The run, and its playhead just before the action. */
  readonly opened: Scenario;
  readonly viewMicros: Micros;
};

/** Another person's action among the `recent` ones that this action would reverse in part, or repeat in full. */
export function findConflict(
  state: SessionState,
  action: Action,
  recent: readonly PerformedAction[],
): PerformedAction | undefined {
  const latest = new Map<string, { readonly earlier: PerformedAction; readonly value: unknown }>();
  for (const earlier of recent.filter(({ opened }) => opened === state.opened))
    for (const { key, value } of getToggles(state, resolveRoles(state, earlier))) latest.set(key, { earlier, value });
  const toggles = getToggles(state, action.commands);
  const overlaps = toggles.flatMap(({ key, value }) => {
    const moved = latest.get(key);
    if (moved === undefined || moved.earlier.actor === action.actor) return [];
    return { earlier: moved.earlier, isReversal: moved.value !== value };
  });
  return overlaps.find(({ isReversal }) => isReversal || overlaps.length === toggles.length)?.earlier;
}

/** Replaces a role, such as "leader", with the process that the command hit. */
function resolveRoles({ frontier }: SessionState, { commands, viewMicros }: PerformedAction): readonly Command[] {
  const resolved = getResolvedCommands(frontier).filter(({ atMicros }) => atMicros > viewMicros);
  return commands.map((command) => {
    const hit = resolved.find((issued) => sortedJson(issued.command) === sortedJson(command));
    return hit === undefined ? command : { ...command, target: hit.address };
  });
}

/** A participant's commands are not validated yet, so a field can hold anything. */
const toText = (field: unknown): string => (typeof field === 'string' ? field : '');

/** The key of the fix row or the toggling button that sets a parameter. */
function findToggleKey({ scenario, frame }: SessionState, parameter: string): string | undefined {
  const { fixes, buttons } = getPlayground(scenario);
  const control =
    fixes.find((row) => getRowParameters(row).includes(parameter)) ??
    buttons.find((button) => button.isOn && button.command(frame.view)?.parameter === parameter);
  return control && `control ${control.id}`;
}

function getToggles(state: SessionState, commands: readonly Command[]): readonly Toggle[] {
  return commands.flatMap((command): Toggle | [] => {
    switch (command.do) {
      case 'crash':
      case 'stop':
      case 'terminate':
      case 'restart':
      case 'pause':
      case 'resume':
        return { key: `status ${toText(command.target)}`, value: command.do };
      case 'slow':
        return { key: `speed ${toText(command.target)}`, value: command.factor };
      case 'cut':
      case 'mend':
        return { key: `link ${[command.from, command.to].map(toText).sort()}`, value: command.do };
      case 'partition':
      case 'heal':
        return { key: 'partition', value: command.do };
      case 'outage':
      case 'recover':
        return { key: 'outage', value: command.do };
      case 'set': {
        const getKey = ({ parameter }: Command) => findToggleKey(state, toText(parameter));
        const key = getKey(command);
        // The options of one row may set different parameters, so the row's commands count together.
        return key === undefined ? [] : { key, value: sortedJson(commands.filter((other) => getKey(other) === key)) };
      }
      default:
        return [];
    }
  });
}
