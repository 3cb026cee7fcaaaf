/** Why a following participant's control had no effect on the presenter's run. */
export type RefusalReason = 'readOnly' | 'faultsOnly' | 'paused';

type PresenterState = { readonly areActionsAllowed: boolean; readonly isPlaying: boolean };

/** Whether a reason still holds, now that the presenter may have changed the permissions or the playback. */
export function isRefusalCurrent(reason: RefusalReason, { areActionsAllowed, isPlaying }: PresenterState): boolean {
  switch (reason) {
    case 'readOnly':
      return !areActionsAllowed;
    case 'faultsOnly':
      return areActionsAllowed;
    case 'paused':
      return areActionsAllowed && !isPlaying;
  }
}

export const REFUSAL_NOTICES: Readonly<Record<RefusalReason, string>> = {
  readOnly: 'The screen controls this run. To play it yourself, choose “On my own”.',
  faultsOnly: 'You can add faults to this run. To pause, rewind or rebuild it, choose “On my own”.',
  paused: 'The run is paused. Try again once it’s playing.',
};

export const UNANSWERED_NOTICE = 'That may not have reached the screen. If nothing happened there, try again.';
