import type { Detour, ReadStep, Step } from './step.ts';

const NOTES = [
  'In a live room, everyone plays the same three incidents on their own phone, and the screen ranks the scores. Allow about four minutes. Then press *Show the answers*, and ask what misled people in the hardest incident.',
  'Without a live server, the room plays together on the screen. At each alert, count hands, and enter the numbers (press H) or pick an option with Page Up. Page Down runs it.',
  'The closing screen follows, with the room’s results and a QR code for the take-home. If time is left, the playground comes after it.',
];

export const isShift = (step: Step): boolean => step.kind === 'read' && step.deals !== undefined;

/**
 * Ends a workshop with a shift of *On call*, which offers the playground. `seeds` has a seed for each incident, in
 * order. Rooms store their tries under these, so they must not change.
 */
export function withFinale<Id extends string>(
  steps: readonly Step<Id>[],
  seeds: { readonly [incidentId: string]: number },
  playground: ReadStep<Id>,
): readonly Step<Id>[] {
  const shift: Step<Id> = {
    kind: 'read',
    id: 'shift',
    title: 'Your shift on call',
    preset: steps.at(-1)!.preset,
    hidesRun: true,
    deals: Object.entries(seeds).map(([incidentId, seed]) => ({ incidentId, seed })),
    minutes: 6,
    say: 'This system is about to break three times. Each time, read the picture, and choose the change that stops the damage.',
    notes: NOTES.join('\n\n'),
    ifRunningLate: 'Stop after one incident. On the screen, Esc leaves the game.',
    sections: [],
    more: [{ label: 'Try the playground', isButton: true, steps: [playground] }],
  };
  return [...steps, shift];
}

/** For the recap of a plan that leaves the shift out. */
export const toShiftDetour = (shift: Step): Detour => ({
  label: 'Play a shift on call',
  isButton: true,
  steps: [shift],
});
