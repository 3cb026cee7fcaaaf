import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Command } from '#engine/simulation/kernel/types.ts';
import { getExtendedUntilMs } from '#runs/playback/playground.ts';
import { afterSeek, type Session } from '#runs/playback/session.ts';
import { findFreeMs } from '../../details/Actions/editSpan.ts';
import type { ActionChoice } from './actionChoices.ts';

/** Adds an action at any time, and shows that moment. `onDone` hears whether the action had anything to act on. */
export function addAction(
  session: Session,
  {
    choice,
    value,
    typedMs,
  }: { readonly choice: ActionChoice; readonly value: number | undefined; readonly typedMs: number },
  onDone: (isAdded: boolean) => void,
): void {
  const { scenario, seek, write, replaceEntries } = session.getState();
  const atMs = findFreeMs(typedMs, scenario.script, 1);
  const atMicros = msToMicros(atMs);
  function add(commands: readonly Command[]): void {
    replaceEntries(
      [],
      commands.map((command) => ({ atMs, ...command })),
    );
    seek(atMicros);
    onDone(commands.length > 0);
  }
  if (choice.parameter) return add([{ do: 'set', parameter: choice.parameter.name, value: value! }]);
  // A control's target depends on the moment, so the run has to get there first.
  if (atMs > scenario.untilMs) write({ untilMs: getExtendedUntilMs(scenario, atMicros) });
  seek(atMicros - 1);
  afterSeek(session, () => add(choice.getCommands(session.getState().frame.view)));
}
