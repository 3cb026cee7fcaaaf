import { getStrokeColour, getTextColour } from '../scene/painter.ts';
import { getItemHue } from '../scene/parts/hue.ts';
import type { Tone } from '../scene/scene.ts';
import { invariant } from '../simulation/kernel/invariant.ts';
import type { Ink, Tour } from './tour.ts';

/*
 * The markup of a tour's sentences. `**term**` introduces a term. `{failed:lost}` gives words the colour of a state, and
 * `{job:7}` draws a job's number in its hue. A tour may add inks of its own.
 */

export type Phrase = { readonly words: string; readonly isTerm?: boolean; readonly ink?: Ink };

const TONES: readonly Tone[] = ['active', 'working', 'suspect', 'failed', 'delayed', 'duplicate'];

function findCommonInk(name: string, words: string): Ink | undefined {
  if (name === 'job') return { colour: getStrokeColour(getItemHue(Number(words))), chip: 'solid' };
  const tone = TONES.find((candidate) => candidate === name);
  return tone && { colour: getTextColour(tone) };
}

export function parseSentence(text: string, { findInk }: Pick<Tour, 'findInk'>): readonly Phrase[] {
  const pieces = text.split(/(\*\*.+?\*\*|\{.+?\})/).filter((piece) => piece !== '');
  return pieces.map((piece): Phrase => {
    if (piece.startsWith('**')) return { words: piece.slice(2, -2), isTerm: true };
    const [, name, words] = /^\{(.+?):(.+)\}$/.exec(piece) ?? [];
    if (name === undefined || words === undefined) return { words: piece };
    const ink = findInk?.(name, words) ?? findCommonInk(name, words);
    invariant(ink !== undefined, `there is no ink ${name}`);
    return { words, ink };
  });
}
