import type { Command } from '#engine/simulation/kernel/types.ts';
import { getCommands } from '#engine/simulation/scenarios/commands.ts';
import { formatTarget } from '#engine/simulation/scenarios/formatCommand.ts';
import { isNetworkRecovery } from '#engine/simulation/scenarios/recoveries.ts';
import { getStageActions } from '#engine/simulation/scenarios/stageActions.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';
import { type RemoteAction, unpackGesture } from '#runs/live-protocol/messages.ts';
import type { Session } from '#runs/playback/session.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { isRound } from '../../state/gameRound.ts';
import { usePollStore } from '../../state/pollStore.ts';
import { usePositionStore } from '../../state/positionStore.ts';
import { differsFromBaseline } from '../../state/scenarioChanges.ts';
import { getPlayground } from '../../state/worldModules.ts';
import { describeParticipantAction } from '../controls/actionDescriptions.ts';
import { isProgramShown } from '../lessons/panelStore.ts';
import { findHelpGesture, findPlaygroundGesture, type Gesture, getProcessCommands } from './playgroundGestures.ts';

/** Network commands that the stage offers through its menus and slider. */
const NETWORK_COMMANDS: readonly string[] = ['partition', 'heal', 'cut', 'mend', 'drop', 'delay'];

/** Participants may not act with a recorded rule (its decisions would no longer apply), in a comparison or in a game. */
export const isBreakableRun = ({ opened, scenario }: SessionState): boolean =>
  scenario.rule === undefined && scenario.compare === undefined && !isRound(opened);

/** An attempt at a goal has no tools. Before its verdict, a fault would spoil a goal's solution or a choice's fix. */
function isReservedForPoll({ opened, scenario }: SessionState): boolean {
  const kind = usePollStore.getState().poll?.kind;
  if (kind === undefined) return false;
  const isAttempt = kind === 'goal' && opened.question === undefined;
  if (isAttempt) return true;
  // The first fault withdraws the verdict, which must not take the tools away again.
  return usePositionStore.getState().shown?.phase !== 'verdict' && !differsFromBaseline(opened, scenario);
}

/** Whether participants may act on the run now. They may not in the past, where an action would discard later ones. */
export function acceptsParticipantActions(session: Session): boolean {
  const state = session.getState();
  return (
    state.viewMicros >= state.frontierMicros && isBreakableRun(state) && !isReservedForPoll(state) && !isProgramShown()
  );
}

/** Tells the trainer why “Everyone may break it” has no effect now. */
export function findActionObstacle(session: Session): string | undefined {
  if (canPerformNow(session)) return undefined;
  const state = session.getState();
  if (isProgramShown()) return 'People can’t break a program on the screen, only the one on their own device.';
  if (state.scenario.compare !== undefined)
    return 'People can’t break a comparison. After its verdict, press “Tools” and “Playground”.';
  if (isRound(state.opened)) return 'People can’t break a game, because everyone plays their own.';
  if (state.scenario.rule !== undefined) return 'People can’t break a run that follows someone’s rule or votes.';
  if (isReservedForPoll(state)) return 'People can break this step’s run after the verdict of a solution or a fix.';
  if (state.viewMicros < state.frontierMicros)
    return 'People can break this run again once it’s past the replayed part.';
  return 'People can break this run while it’s playing.';
}

/** Decides both whether a participant's action is performed, and whether the presenter's page invites one. */
export function canPerformNow(session: Session): boolean {
  const { playing, pendingSeekMicros } = session.getState();
  return playing && pendingSeekMicros === undefined && acceptsParticipantActions(session);
}

/** Text fields may only hold values that the UI offers: free text would be projected and end up in links. */
const getTextFields = (world: World, command: Command): readonly string[] =>
  getCommands(world)
    .filter((description) => description.do === command.do)
    .flatMap(({ fields }) => fields.flatMap(({ kind, name }) => (kind === 'text' ? [name] : [])));

function isNetworkCommand({ world, frame }: SessionState, command: Command): boolean {
  const isRule = (id: unknown) => frame.view.rules().some((rule) => rule.id === id);
  return (
    NETWORK_COMMANDS.includes(command.do) &&
    getTextFields(world, command).every((name) => command[name] === undefined || isRule(command[name]))
  );
}

/** Whether the stage currently offers the command through a button, a slider or a click on a process. */
function isStageCommand(state: SessionState, command: Command): boolean {
  const { world, scenario, frame } = state;
  const fields = ['parameter', ...getTextFields(world, command)];
  const matches = (candidate: Command | undefined) =>
    candidate?.do === command.do && fields.every((name) => candidate[name] === command[name]);
  return (
    getStageActions(world, scenario).some((action) =>
      action.kind === 'press'
        ? matches(action.command(frame.view))
        : action.kind === 'parameter' && matches({ do: 'set', parameter: action.parameter }),
    ) || getProcessCommands(state).some((candidate) => matches(candidate) && candidate.target === command.target)
  );
}

/** A swipe cuts several links, and the Cut tool cuts or restores those of one process. */
function describeLinkGesture(state: SessionState, commands: readonly Command[]): string | undefined {
  if (!commands.every((command) => isNetworkCommand(state, command))) return undefined;
  const isCutting = commands.every((command) => command.do === 'cut');
  if (!isCutting && !commands.every(isNetworkRecovery)) return undefined;
  if (commands.some((command) => command.do === 'heal')) return 'ended a network partition';
  const verb = isCutting ? 'cut' : 'restored';
  const commonEnds = state.frame.view
    .addresses()
    .filter((address) => commands.every(({ from, to }) => from === address || to === address));
  const [first, second] = commonEnds.map((address) => formatTarget(address, state.world));
  // Each direction of a link can have a rule of its own.
  if (second !== undefined) return `${verb} the link between ${first} and ${second}`;
  return `${verb} ${commands.length} links${first === undefined ? '' : ` of ${first}`}`;
}

/** Undefined if the message is no longer in flight, which a participant learns a moment later. */
function describeMessageGesture({ world, frame }: SessionState, command: Command): string | undefined {
  const flight = frame.view.inFlight().find(({ id }) => id === command.message);
  if (flight === undefined) return undefined;
  const [from, to] = [flight.from, flight.to].map((address) => formatTarget(address, world));
  return `${describeParticipantAction(command, world)} from ${from} to ${to}`;
}

/** What the page does for a participant who asks for these commands. Undefined if it doesn't offer them now. */
export function findOfferedGesture(state: SessionState, commands: readonly Command[]): Gesture | undefined {
  const playground = state.isPlayground ? getPlayground(state.scenario) : undefined;
  const onBoard =
    playground && (findPlaygroundGesture(state, playground, commands) ?? findHelpGesture(state, playground, commands));
  if (onBoard !== undefined) return onBoard;
  const description = describeStageGesture(state, commands);
  return description === undefined ? undefined : { commands, description };
}

function describeStageGesture(state: SessionState, commands: readonly Command[]): string | undefined {
  const [command] = commands;
  if (command === undefined) return undefined;
  if (commands.length > 1) return describeLinkGesture(state, commands);
  const isOffered = isNetworkCommand(state, command) || (!state.isPlayground && isStageCommand(state, command));
  if (!isOffered) return undefined;
  return command.message === undefined
    ? describeParticipantAction(command, state.world)
    : describeMessageGesture(state, command);
}

/**
 * Performs a participant's action on the presenter's run, as one undo step. Returns its description, or undefined if it
 * was rejected.
 */
export function performParticipantAction(session: Session, action: RemoteAction, actor: string): string | undefined {
  const state = session.getState();
  if (!canPerformNow(session)) return undefined;
  const gesture = findOfferedGesture(state, unpackGesture(action) as readonly Command[]);
  if (gesture === undefined) return undefined;
  state.performAll(gesture.commands, { actor });
  if (session.getState().scenario !== state.scenario) return gesture.description;
  // Restore the notice: the audience doesn't need to see why it was rejected.
  session.setState({ notice: state.notice });
  return undefined;
}
