import { usePositionStore } from '../../state/positionStore.ts';
import { getPanelButton, pressPanelButton } from '../lessons/panelStore.ts';

/** A press this soon after a verdict has appeared was meant for the run before it. */
const VERDICT_GUARD_MS = 1_000;

/** Makes Page Down and Page Up, which presentation clickers send, press the panel's buttons. Returns the cleanup. */
export function listenToClicker(): () => void {
  window.addEventListener('keydown', handleKey);
  window.addEventListener('keydown', handleKeyOnSlider, { capture: true });
  return () => {
    window.removeEventListener('keydown', handleKey);
    window.removeEventListener('keydown', handleKeyOnSlider, { capture: true });
  };
}

/** A slider keeps the focus after a drag, and the clicker's keys would move it by ten steps. */
function handleKeyOnSlider(event: KeyboardEvent): void {
  if (!(event.target instanceof HTMLInputElement && event.target.type === 'range')) return;
  handleKey(event);
  if (event.defaultPrevented) event.stopPropagation();
}

function handleKey(event: KeyboardEvent): void {
  const isClickerKey = event.key === 'PageDown' || event.key === 'PageUp';
  if (!isClickerKey || event.defaultPrevented || document.querySelector('dialog[open]') !== null) return;
  event.preventDefault();
  // A held key would run through the bets.
  if (event.repeat) return;
  if (event.key === 'PageDown') goForward();
  else pressPanelButton('back');
}

function goForward(): void {
  const { verdictShownAtMs } = usePositionStore.getState();
  const isVerdictNew = verdictShownAtMs !== undefined && performance.now() - verdictShownAtMs < VERDICT_GUARD_MS;
  if (!isVerdictNew && !getPanelButton('primary')?.leavesLesson) pressPanelButton('primary');
}
