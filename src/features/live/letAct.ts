import type { Session } from '../../playback/session.ts';
import type { Command } from '../../simulation/kernel/types.ts';
import { getCommands } from '../../simulation/scenarios/commands.ts';
import { isRound } from '../../state/isRound.ts';
import { actionsOf } from '../panels/actions.ts';
import { nodeActions } from '../panels/NodeMenu/index.ts';
import { deedWords } from './deedWords.ts';

/** What is done to a link or a message, or to all of them, from the menus and the slider of the stage. */
const TO_THE_NETWORK: readonly string[] = ['partition', 'heal', 'cut', 'mend', 'drop', 'delay'];

/**
 * Whether others may act on this run now. Not in the past, where one press would delete what others did. Nobody knows what a recorded rule
 * would decide in another run. Of two runs side by side, and of a game, people here decide.
 */
export function canBeBroken(session: Session): boolean {
  const { opened, scenario, viewMicros, frontierMicros } = session.getState();
  return (
    viewMicros >= frontierMicros && scenario.rule === undefined && scenario.compare === undefined && !isRound(opened)
  );
}

/** Whether the stage offers this now, as a button, a slider, or in a menu. */
function isOffered(session: Session, command: Command): boolean {
  const { world, opened, frame } = session.getState();
  const { view } = frame;
  // What people write freely would stand on the wall and in links to its run, so only words that are there already may come.
  const texts = getCommands(world)
    .filter((description) => description.do === command.do)
    .flatMap(({ fields }) => fields.flatMap(({ kind, name }) => (kind === 'text' ? [name] : [])));
  const isSame = (one: Command | undefined) =>
    one?.do === command.do && ['parameter', ...texts].every((name) => one[name] === command[name]);
  const isRule = (id: unknown) => view.rules().some((rule) => rule.id === id);
  return (
    (TO_THE_NETWORK.includes(command.do) &&
      texts.every((name) => command[name] === undefined || isRule(command[name]))) ||
    actionsOf(world, opened).some((action) =>
      action.kind === 'press'
        ? isSame(action.command(view))
        : action.kind === 'parameter' && isSame({ do: 'set', parameter: action.parameter }),
    ) ||
    view
      .addresses()
      .some((address) =>
        nodeActions(world, view, address).some((one) => isSame(one.command) && one.command.target === command.target),
      )
  );
}

/** Lets somebody act on the wall's run. Answers what they did; undefined where that is impossible now. */
export function letAct(session: Session, command: Command): string | undefined {
  const { playing, perform, world, scenario, notice } = session.getState();
  if (!playing || !canBeBroken(session) || !isOffered(session, command)) return undefined;
  perform(command);
  if (session.getState().scenario !== scenario) return deedWords(command, world);
  // Why it was refused is of no use to the people here.
  session.setState({ notice });
  return undefined;
}
