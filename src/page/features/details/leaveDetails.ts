import { closeDetails } from '../../state/sidePanel/sidePanel.ts';
import { releasePointerFocus } from '../session/releasePointerFocus.ts';

/** Closes *Details*. A keyboard's focus returns to the *Details* button, or on a phone to the menu that has it. */
export function leaveDetails(): void {
  document.querySelector<HTMLElement>('button[data-opens-details], [data-opens-details] > button')?.focus();
  closeDetails();
}

export function leaveDetailsOnClick(): void {
  leaveDetails();
  releasePointerFocus();
}
