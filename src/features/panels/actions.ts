import type { Session } from '../../playback/session.ts';
import type { SessionState } from '../../playback/types.ts';
import type { Address, Command, Micros, WorldView } from '../../simulation/kernel/types.ts';
import { getStageActions, isStep } from '../../simulation/scenarios/stageActions.ts';
import type { StageAction } from '../../simulation/scenarios/types.ts';
import { getPlayground } from '../../state/worldModules.ts';
import type { PlaygroundButton } from '../../worlds/shared/picture/setup.ts';
import { getPressCommands } from './pressCommands.ts';

type PressAction = Extract<StageAction, { readonly kind: 'press' }>;

/** Performs commands at the playhead, for menus. A paused run stays paused; a finished one is extended. */
export function performAtPlayhead(session: Session, ...commands: Command[]): void {
  const { viewMicros, untilMicros, extendRun } = session.getState();
  if (viewMicros >= untilMicros) extendRun();
  session.getState().performAll(commands);
}

/** Call this before performing an action, because `play()` clears the session's notice. */
export function ensurePlaying(session: Session): void {
  const { viewMicros, untilMicros, playing, extendRun, play } = session.getState();
  if (viewMicros >= untilMicros) extendRun();
  else if (!playing) play();
}

/** Taps during playback take effect at the next multiple of this, so that their times serialise compactly. */
const TAP_MICROS: Micros = 10_000;

function getTapCommands(session: Session, address: Address): readonly Command[] | undefined {
  const { world, frame, playing, marks, viewMicros } = session.getState();
  const commands = playing ? world.getClickCommands?.(address, frame.view) : undefined;
  // If the script has later commands of this kind, the user is watching a replay.
  const isReplay = commands?.some((candidate) =>
    marks.some((mark) => mark.command.do === candidate.do && mark.atMicros > viewMicros),
  );
  return isReplay ? undefined : commands;
}

/** Whether tapping this node steers the run. */
export const canTap = (session: Session, address: Address): boolean => getTapCommands(session, address) !== undefined;

/** Performs the commands for a tap on this node. Returns false if there are none. */
export function tapNode(session: Session, address: Address): boolean {
  const commands = getTapCommands(session, address);
  for (const command of commands ?? []) session.getState().perform(command, TAP_MICROS);
  return commands !== undefined;
}

/** Taps the nth tappable node (from 1, in the order of the world's processes), for the digit keys. */
export function tapNthNode(session: Session, position: number): boolean {
  const { frame } = session.getState();
  const address = frame.view.addresses().filter((candidate) => canTap(session, candidate))[position - 1];
  return address !== undefined && tapNode(session, address);
}

export const isButtonShown = (button: PlaygroundButton, view: WorldView): boolean =>
  button.appliesTo?.(view.parameters) !== false;

/** Performs a stage action, if it has a target. A scenario plays on to show its effect, and a paused playground waits. */
export function performStageAction(session: Session, action: PlaygroundButton): void {
  const { frame, isPlayground, performAll, toggleArmed } = session.getState();
  if (action.wait) return toggleArmed(action);
  const commands = getPressCommands(action, frame.view);
  if (commands.length === 0) return;
  if (!isPlayground) ensurePlaying(session);
  performAll(commands);
}

/** Performs the action whose button carries this key. A mode without tools allows it only if the run asks for it. */
export function performKeyAction(session: Session, key: NonNullable<PressAction['key']>, canInjectFaults = true): void {
  const state = session.getState();
  const { world, opened, scenario, frame, isPlayground } = state;
  const playgroundButtons = isPlayground
    ? getPlayground(scenario).buttons.filter((button) => isButtonShown(button, frame.view))
    : [];
  const requested = opened.question === undefined ? getStageActions(world, opened) : [findAwaitedAction(state)];
  const found = (canInjectFaults ? [...playgroundButtons, ...world.actions] : requested).find(
    (action) => action?.kind === 'press' && action.key === key,
  );
  if (found?.kind === 'press') performStageAction(session, found);
}

/** The action that the scenario's question waits for, while it has a target and nobody has performed it. */
export function findAwaitedAction(state: SessionState): PressAction | undefined {
  const { world, opened, marks, frame } = state;
  const verb = opened.shownWhen?.after;
  if (isStep(world, verb)) return findNextStep(state);
  if (verb === undefined || marks.some(({ command, missed }) => command.do === verb && !missed)) return undefined;
  return getStageActions(world, opened).find(
    (action): action is PressAction => action.kind === 'press' && action.command(frame.view)?.do === verb,
  );
}

/** A run by hand awaits one step after another, except while it replays those that it has. */
function findNextStep({ world, marks, frame, viewMicros }: SessionState): PressAction | undefined {
  const latest = marks.findLast(({ command }) => isStep(world, command.do));
  if (latest !== undefined && latest.atMicros > viewMicros) return undefined;
  const id = world.stepping?.getNextActionId(frame.view, latest?.command);
  return world.actions.find((action): action is PressAction => action.kind === 'press' && action.id === id);
}
