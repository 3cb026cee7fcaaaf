import { formatList } from '#common/utils/text.ts';
import type { Command } from '#engine/simulation/kernel/types.ts';
import { describeChoice, getSettingCommands, listOtherSettings } from '#engine/simulation/scenarios/fixRows.ts';
import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import type { SliderState } from '#engine/simulation/scenarios/sliders.ts';
import { readSlider } from '#engine/simulation/scenarios/sliders.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import { getPressCommands } from '#runs/playback/pressCommands.ts';
import type { SessionState } from '#runs/playback/types.ts';
import type { Playground } from '#worlds/common/picture/playground.ts';
import type { PlaygroundButton } from '#worlds/common/picture/setup.ts';
import { findPlaygroundBase } from '../../state/worldModules.ts';
import { snap } from '../../ui/decimals.ts';
import { describeParticipantAction } from '../controls/actionDescriptions.ts';
import { findMoves } from '../controls/playgroundMoves.ts';
import { isButtonShown } from '../session/actions.ts';
import { getNodeActions } from '../stage/menu/nodeActions.ts';
import { getToolEffect } from '../stage/tools/tools.ts';

/* The allowlist of what a participant may do in a playground: what its controls would do at this moment. */

type RunState = Pick<SessionState, 'world' | 'frame'>;

export type Gesture = {
  readonly commands: readonly Command[];
  /** It follows a participant's name. */
  readonly description: string;
};

/** The gesture of one of the playground's controls that issues these commands, if there is one. */
export function findPlaygroundGesture(
  state: RunState,
  playground: Playground,
  commands: readonly Command[],
): Gesture | undefined {
  const key = sortedJson(commands);
  const offered = [
    ...getClicks(state, playground),
    ...getSliderMoves(state, playground),
    ...getFixChanges(state, playground),
  ];
  return (
    findSettingButton(state, playground, commands) ?? offered.find((gesture) => sortedJson(gesture.commands) === key)
  );
}

/** *Try it* under *What would help*, which makes several moves at once. */
export function findHelpGesture(
  state: SessionState,
  playground: Playground,
  commands: readonly Command[],
): Gesture | undefined {
  const descriptions = findMoves(state, playground, commands)?.map((move) => {
    if (move.commands[0]!.do === 'heal') return 'restored the network';
    const describe = (part: readonly Command[]) => findPlaygroundGesture(state, playground, part)?.description;
    return (
      describe(move.commands) ??
      formatList(move.commands.map((command) => describe([command]) ?? describeParticipantAction(command, state.world)))
    );
  });
  return descriptions && { commands, description: formatList(descriptions) };
}

export const quoteButton = ({ world, frame }: RunState, button: PlaygroundButton): string =>
  `“${applyTerms(world, button.getCurrentLabel?.(frame.view) ?? button.label)}”`;

const listButtons = ({ frame }: RunState, playground: Playground): readonly PlaygroundButton[] =>
  playground.buttons.filter((button) => isButtonShown(button, frame.view));

/**
 * A button that sets a parameter derives the value from the moment, such as the number of the next record. A participant
 * sees an earlier moment, so the button is pressed again here. A toggle is not, because that could reverse the request.
 */
function findSettingButton(state: RunState, playground: Playground, commands: readonly Command[]): Gesture | undefined {
  const requested = commands.at(-1);
  if (requested?.do !== 'set') return undefined;
  for (const button of listButtons(state, playground)) {
    const command = button.command(state.frame.view);
    if (command?.do !== 'set' || command.parameter !== requested.parameter) continue;
    if (commands.length > 1 && button.prepare === undefined) continue;
    if (button.isOn === undefined || sortedJson(command) === sortedJson(requested))
      return {
        commands: getPressCommands(button, state.frame.view),
        description: `pressed ${quoteButton(state, button)}`,
      };
  }
  return undefined;
}

/** For each process of any run: the commands of the tools, its menu and the buttons in its list of jobs. */
export function getProcessCommands(state: RunState): readonly Command[] {
  const { world } = state;
  const { view } = state.frame;
  const queues = findPlaygroundBase(world.id)?.queues;
  return view.addresses().flatMap((address) => {
    const locations = queues?.kinds.includes(view.process(address)!.kind) ? queues.list(address, state.frame) : [];
    return [
      ...(['kill', 'freeze', 'slow'] as const).map((tool) => getToolEffect(tool, state, address)),
      ...getNodeActions(world, view, address),
      ...locations.flatMap(({ actions = [], jobs }) => [...actions, ...jobs.map(({ action }) => action)]),
    ].flatMap((action) => action?.command ?? []);
  });
}

function getClicks(state: RunState, playground: Playground): readonly Gesture[] {
  const { world, frame } = state;
  const buttons = listButtons(state, playground);
  return [...buttons.map((button) => button.command(frame.view)), ...getProcessCommands(state)]
    .filter((command) => command !== undefined)
    .map((command) => ({ commands: [command], description: describeParticipantAction(command, world) }));
}

function getSliderMoves({ world, frame: { view } }: RunState, playground: Playground): readonly Gesture[] {
  return playground.sliders.flatMap((slider) => {
    const range = readSlider(slider, world, view);
    return (range === undefined ? [] : getSliderValues(range)).flatMap((value) => {
      const commands = slider.commands(value, view);
      const description = `set ${slider.label.toLowerCase()} to ${slider.format(value, view)}`;
      return commands.length === 0 ? [] : [{ commands, description }];
    });
  });
}

function getSliderValues(range: SliderState): readonly number[] {
  const { min, max, step } = range;
  return [...Array.from({ length: Math.ceil((max - min) / step) }, (_, index) => snap(min + index * step, range)), max];
}

function getFixChanges({ world, frame: { view } }: RunState, playground: Playground): readonly Gesture[] {
  return listOtherSettings(playground.fixes, world, view.parameters).map((setting) => ({
    commands: getSettingCommands(setting, view.parameters),
    description: applyTerms(world, describeChoice(setting)),
  }));
}
