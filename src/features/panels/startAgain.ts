import { toFreePlay } from '../../playback/freePlay.ts';
import type { Session } from '../../playback/session.ts';
import { msToMicros } from '../../simulation/kernel/time.ts';
import { isSandbox } from '../../simulation/scenarios/sandbox.ts';
import { getLoadedPreset } from '../../state/catalogues.ts';

/** Drops everything that the user has done, and returns to the start. Undo brings it back. */
export function startAgain(session: Session): void {
  const { world, opened, hasDesk, stageView: view, selectedSide, showsBoth, open, play } = session.getState();
  // At its start, a run has no result yet.
  const stageView = view === 'result' ? 'picture' : view;
  if (!hasDesk) return open(opened, { stageView, selectedSide, showsBoth });
  const start = isSandbox(opened) ? getLoadedPreset(opened.preset)! : opened;
  open(toFreePlay(start, world, msToMicros(start.opensAtMs ?? 0), start.parameters), { hasDesk, stageView });
  play();
}
