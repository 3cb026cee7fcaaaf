import type { Command } from '#engine/simulation/kernel/types.ts';
import { type RemoteAction, unpackGesture } from '#runs/live-protocol/messages.ts';
import type { Session } from '#runs/playback/session.ts';
import { findArmed } from '#runs/playback/waitingButtons.ts';
import { describeParticipantAction } from '../controls/actionDescriptions.ts';
import { PRESENTER_NAME } from './actors.ts';
import { findWaitingButton } from './armedButtons.ts';
import { CONFLICT_WINDOW_MS, findConflict, type PerformedAction } from './conflicts.ts';
import { canPerformNow, findOfferedGesture, performParticipantAction } from './participantActions.ts';
import { quoteButton } from './playgroundGestures.ts';

/** Either the sentence for the room, or the notice for the sender. */
type Outcome = { readonly deed: string } | { readonly notice: string };

const OUTDATED_NOTICE = 'The run had moved on, so nothing was changed. Try again.';

/** Decides which actions reach the presenter's run: those of participants, and the presenter's own. */
export function createActionArbiter(nowMs: () => number) {
  let recent: (PerformedAction & { readonly atMs: number })[] = [];

  function check(session: Session, commands: readonly Command[], actor?: string) {
    const state = session.getState();
    const { opened, viewMicros } = state;
    const atMs = nowMs();
    recent = recent.filter((action) => atMs - action.atMs < CONFLICT_WINDOW_MS);
    const earlier = findConflict(state, { actor, commands }, recent);
    return {
      notice: earlier && `${earlier.actor ?? PRESENTER_NAME} ${earlier.description} a moment ago.`,
      record: (description: string) => recent.push({ actor, commands, description, opened, viewMicros, atMs }),
    };
  }

  function toggleArmed(session: Session, request: RemoteAction, name: string): Outcome {
    const state = session.getState();
    const button = findWaitingButton(state, request.button);
    if (button === undefined || !canPerformNow(session)) return { notice: OUTDATED_NOTICE };
    const label = quoteButton(state, button);
    const armed = findArmed(state, button);
    if (request.do === 'disarm') {
      if (armed?.actor !== name) return { notice: OUTDATED_NOTICE };
      state.toggleArmed(button, name);
      return { deed: `${name} cancelled ${label}.` };
    }
    if (armed !== undefined) return { notice: `${armed.actor ?? PRESENTER_NAME} has already pressed ${label}.` };
    const command = button.command(state.frame.view);
    const conflict = command && check(session, [command], name).notice;
    if (conflict !== undefined) return { notice: conflict };
    if (command === undefined || command.do !== request.verb) return { notice: OUTDATED_NOTICE };
    state.toggleArmed(button, name);
    return { deed: `${name} pressed ${label}.` };
  }

  return {
    performForParticipant(session: Session, action: RemoteAction, name: string): Outcome {
      if (action.do === 'arm' || action.do === 'disarm') return toggleArmed(session, action, name);
      const { notice, record } = check(session, unpackGesture(action) as readonly Command[], name);
      if (notice !== undefined) return { notice };
      const description = performParticipantAction(session, action, name);
      if (description === undefined) return { notice: OUTDATED_NOTICE };
      record(description);
      return { deed: `${name} ${description}.` };
    },

    /** Holds the presenter, and the commands of waiting buttons, to the same rule. Returns a function that ends this. */
    guardPresenter(session: Session): () => void {
      session.setGestureGuard((commands, actor) => {
        const state = session.getState();
        const { notice, record } = check(session, commands, actor);
        if (notice !== undefined) return notice;
        record(
          findOfferedGesture(state, commands)?.description ?? describeParticipantAction(commands[0]!, state.world),
        );
        return undefined;
      });
      return () => session.setGestureGuard(undefined);
    },
  };
}
