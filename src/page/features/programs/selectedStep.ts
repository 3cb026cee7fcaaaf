import { create } from 'zustand';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { type EvidenceCard, getResultMicros } from '#runs/grader/programs/evidenceCards.ts';
import type { Session } from '#runs/playback/session.ts';

type SelectedStep = {
  readonly id: string;
  readonly process: Address;
  readonly line: number | undefined;
  /** The line that called the helper function around `line`. */
  readonly caller: number | undefined;
  /** The playhead is at the end of the step's call, so the picture shows the process's next call. */
  readonly hasEnded: boolean;
};

/** The step of the evidence that the user has pressed. The list, the caption and the editor all show it. */
export const useSelectedStep = create<SelectedStep | undefined>(() => undefined);

/** Stays the same while a series grows. */
export function getStepId({ rows }: EvidenceCard): string {
  const { process, kind, atMicros, entryId, lines, text } = rows[0]!;
  return [process, kind, atMicros, entryId, lines, text].join();
}

let stopWatching = () => {};

export function clearSelectedStep(): void {
  stopWatching();
  useSelectedStep.setState(undefined, true);
}

/** Seeks to the step's result. The step stays selected until the playhead leaves it, or the run changes. */
export function selectStep(session: Session, card: EvidenceCard, untilMicros: Micros): void {
  const { lookAt, scenario } = session.getState();
  const micros = getResultMicros(card, untilMicros);
  stopWatching();
  lookAt(micros, '');
  const hasEnded = card.rows.some(({ kind, outcome, endMicros }) => kind === 'call' && outcome && endMicros === micros);
  useSelectedStep.setState(
    {
      id: getStepId(card),
      process: card.process,
      line: card.rows[0]!.lines[0],
      caller: card.rows[0]!.caller,
      hasEnded,
    },
    true,
  );
  stopWatching = session.subscribe((state) => {
    const hasMoved = (state.pendingSeekMicros ?? state.viewMicros) !== micros;
    if (hasMoved || state.scenario !== scenario) clearSelectedStep();
  });
}
