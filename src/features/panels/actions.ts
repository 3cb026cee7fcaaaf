import type { Session } from '../../playback/session.ts';
import type { Address, Command, Micros } from '../../simulation/kernel/types.ts';
import type { Scenario, StageAction, World } from '../../simulation/scenarios/types.ts';

/** How many actions stand on the stage where the scenario doesn't choose. */
const ACTIONS_SHOWN = 3;

/** What can be done on the stage of this scenario, in its order. */
export function actionsOf(world: World, scenario: Scenario): readonly StageAction[] {
  const chosen = scenario.actions?.flatMap((id) => world.actions.find((action) => action.id === id) ?? []);
  return chosen ?? world.actions.slice(0, ACTIONS_SHOWN);
}

/**
 * Does something on the stage and lets its effect be seen: a paused run starts, and one that has ended continues.
 */
export function act(session: Session, command: Command): void {
  startToAct(session);
  session.getState().perform(command);
}

/** Does something at the moment in view, which a menu holds: only a run that has ended continues. */
export function actHere(session: Session, command: Command): void {
  const { viewMicros, untilMicros, goOn } = session.getState();
  if (viewMicros >= untilMicros) goOn();
  session.getState().perform(command);
}

/** Comes before the action, because Play puts away what the session has to say. */
export function startToAct(session: Session): void {
  const { viewMicros, untilMicros, playing, goOn, play } = session.getState();
  if (viewMicros >= untilMicros) goOn();
  else if (!playing) play();
}

/** What a hand does on the stage of a running run acts at the next whole step of its time, so that it can be written briefly. */
export const TAP_MICROS: Micros = 10_000;

function tapOf(session: Session, address: Address): readonly Command[] | undefined {
  const { world, frame, playing, marks, viewMicros } = session.getState();
  const commands = playing ? world.pressed?.(address, frame.view) : undefined;
  // Where the script goes on doing it, somebody watches a run that was played before.
  const isReplay = commands?.some((one) =>
    marks.some((mark) => mark.command.do === one.do && mark.atMicros > viewMicros),
  );
  return isReplay ? undefined : commands;
}

/** Whether a person steers this run by pressing this node. */
export const canTap = (session: Session, address: Address): boolean => tapOf(session, address) !== undefined;

/** In a run that a person steers: does what a press on this node means; false where its menu opens. */
export function tap(session: Session, address: Address): boolean {
  const commands = tapOf(session, address);
  for (const command of commands ?? []) session.getState().perform(command, TAP_MICROS);
  return commands !== undefined;
}

/** The same by the keys 1, 2, 3 …, in the order of the cast. */
export function tapNth(session: Session, place: number): boolean {
  const { frame } = session.getState();
  const address = frame.view.addresses().filter((one) => canTap(session, one))[place - 1];
  return address !== undefined && tap(session, address);
}

/** Presses a button of the stage; false where there is nobody to do it to now. */
export function pressAction(session: Session, action: Extract<StageAction, { readonly kind: 'press' }>): boolean {
  const command = action.command(session.getState().frame.view);
  if (command !== undefined) act(session, command);
  return command !== undefined;
}

/** Presses the action that this world is about, whether or not it stands on the stage. */
export function pressMainAction(session: Session): void {
  const main = session.getState().world.actions.find((action) => action.kind === 'press' && action.isMain);
  if (main?.kind === 'press') pressAction(session, main);
}
