import { getCentre } from '../parts/box.ts';
import type { Tone } from '../scene.ts';
import type { Shape } from '../sceneDescription.ts';

/** A phrase in two lines, each as narrow as a pile. */
export type PileNote = { readonly lines: readonly [string, string]; readonly tone: Tone };

/** In layout units. */
const LINE_HEIGHT = 16;
const GAP = 4;
const NOTE_HEIGHT = GAP + 2 * LINE_HEIGHT;
export const PILE_NOTES_HEIGHT = 2 * NOTE_HEIGHT;

/** Up to two remarks on a pile's count, which stand below the pile. */
export const pileNotes: Shape<readonly PileNote[]> = {
  isRecord: true,
  sizes: [{ name: 'block', width: [84, 96], height: [PILE_NOTES_HEIGHT, PILE_NOTES_HEIGHT] }],
  getOccupiedBox: (notes, box, unit) => ({ ...box, height: notes.length * NOTE_HEIGHT * unit }),
  draw(notes, { box }, painter) {
    const { x } = getCentre(box);
    for (const [index, { lines, tone }] of notes.entries())
      for (const [row, text] of lines.entries()) {
        const y = box.y + (index * NOTE_HEIGHT + GAP + (row + 0.5) * LINE_HEIGHT) * painter.unit;
        painter.text({ x, y }, text, { anchor: 'middle', tone, widthPx: box.width });
      }
  },
};
