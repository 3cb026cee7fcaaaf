import type { Step } from './step.ts';
import { isRecap } from './takeHome.ts';

/**
 * Offers a shift of *On call* at the recap, as the last optional step before the playground. `seeds` has a seed for
 * each incident, in order. Rooms store their tries under these, so they must not change.
 */
export function withShift<Id extends string>(
  steps: readonly Step<Id>[],
  seeds: { readonly [incidentId: string]: number },
): readonly Step<Id>[] {
  const createStep = (preset: Id): Step<Id> => ({
    kind: 'read',
    id: 'shift',
    title: 'Your shift on call',
    preset,
    hidesRun: true,
    deals: Object.entries(seeds).map(([incidentId, seed]) => ({ incidentId, seed })),
    minutes: 6,
    say: 'This system is about to break three times. Each time, read the picture, and choose the change that stops the damage.',
    notes:
      'Everyone plays the same three incidents on their own phone, at their own pace. Allow about four minutes.\n\nIn a live room, the screen ranks the scores. Once people have finished, press *Show the answers*, and ask what misled them in the hardest incident.\n\nWithout a live server, people scan the QR code. Afterwards, ask for their scores, and which incident was the hardest.',
    sections: [],
  });
  return steps.map((step) =>
    isRecap(step)
      ? {
          ...step,
          more: [
            ...(step.more ?? []),
            { label: 'Play a shift on call', isButton: true, steps: [createStep(step.preset)] },
          ],
        }
      : step,
  );
}
