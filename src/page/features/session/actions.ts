import type { Address, Command, Micros, WorldView } from '#engine/simulation/kernel/types.ts';
import { getStageActions, isStep } from '#engine/simulation/scenarios/stageActions.ts';
import type { StageAction } from '#engine/simulation/scenarios/types.ts';
import { getPressCommands } from '#runs/playback/pressCommands.ts';
import { afterSeek, type Session } from '#runs/playback/session.ts';
import type { SessionState } from '#runs/playback/types.ts';
import type { PlaygroundButton } from '#worlds/common/picture/setup.ts';
import { isCodeAllowed } from '../../state/allowedCodeStore.ts';
import { getPlayground } from '../../state/worldModules.ts';

type PressAction = Extract<StageAction, { readonly kind: 'press' }>;

const RULE_MUST_RUN = 'This run was recorded. To change it, open “The rule of this run” and run its code.';

/** A scenario pauses by itself, so it plays on to show an action's effect. What the user has paused stays paused. */
const playsAfterAction = ({ isPlayground, isPausedByUser }: SessionState): boolean => !isPlayground && !isPausedByUser;

/** Performs commands at the playhead, for menus. A paused run stays paused; a finished one is extended. */
export function performAtPlayhead(session: Session, ...commands: Command[]): void {
  const { viewMicros, untilMicros } = session.getState();
  if (viewMicros >= untilMicros) resumeForAction(session);
  session.getState().performAll(commands);
}

/** Performs what a click on the picture, or a button on a process's card, asks for. */
export function performAndResume(session: Session, commands: readonly Command[]): void {
  if (commands.length === 0) return;
  const { scenario } = session.getState();
  if (!session.isRemoteControlled() && scenario.code !== undefined && !isCodeAllowed(scenario.code))
    return session.setState({ notice: RULE_MUST_RUN });
  resumeForAction(session, commands);
  session.getState().performAll(commands);
}

/** Call this before performing an action, because `play()` clears the session's notice. */
export function resumeForAction(session: Session, commands: readonly Command[] = []): void {
  const state = session.getState();
  // In a run by hand, a step is how the user plays.
  const isStepByHand = !state.isPlayground && commands.some((command) => isStep(state.world, command.do));
  if (isStepByHand || playsAfterAction(state)) ensurePlaying(session);
}

export function ensurePlaying(session: Session): void {
  const { viewMicros, pendingSeekMicros, untilMicros, playing, extendRun, play } = session.getState();
  if ((pendingSeekMicros ?? viewMicros) >= untilMicros) extendRun();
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

/** Performs a stage action, if it has a target. During a seek, it looks for that target on arrival. */
export function performStageAction(session: Session, action: PlaygroundButton): void {
  afterSeek(session, () => {
    const { frame, performAll, toggleArmed } = session.getState();
    const commands = getPressCommands(action, frame.view);
    if (commands.length > 0) resumeForAction(session, commands);
    if (action.wait) toggleArmed(action);
    else if (commands.length > 0) performAll(commands);
  });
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
