import type { ArmedButtons, RemoteAction } from '#runs/live-protocol/messages.ts';
import type { ArmedButton, SessionState } from '#runs/playback/types.ts';
import { findArmed } from '#runs/playback/waitingButtons.ts';
import type { PlaygroundButton } from '#worlds/common/picture/setup.ts';
import { getPlayground } from '../../state/worldModules.ts';
import { isButtonShown } from '../session/actions.ts';
import { PRESENTER_NAME } from './actors.ts';

/* Only the presenter's session arms a waiting button. A participant asks for that, and mirrors the result. */

export function findWaitingButton(
  { isPlayground, world, scenario, frame }: SessionState,
  id: unknown,
): PlaygroundButton | undefined {
  const buttons: readonly PlaygroundButton[] = isPlayground
    ? getPlayground(scenario).buttons
    : world.actions.filter((action) => action.kind === 'press');
  return buttons.find((button) => button.id === id && button.wait && isButtonShown(button, frame.view));
}

/** It says what the participant saw, so that a late request never does the opposite. */
export function createArmRequest(state: SessionState, button: PlaygroundButton): RemoteAction {
  const armed = findArmed(state, button);
  if (armed !== undefined && armed.actor === undefined) return { do: 'disarm', button: button.id };
  return { do: 'arm', button: button.id, verb: button.command(state.frame.view)?.do };
}

export const packArmed = ({ armed }: SessionState): ArmedButtons =>
  armed.map((entry) => ({ ...entry, button: entry.button.id }));

/** The `armed` of a participant's session. */
export const unpackArmed = (state: SessionState, armed: ArmedButtons, ownName: string): readonly ArmedButton[] =>
  armed.flatMap((entry) => {
    const button = findWaitingButton(state, entry.button);
    const actor = entry.actor === ownName ? undefined : (entry.actor ?? PRESENTER_NAME);
    return button ? { ...entry, button, actor } : [];
  });
