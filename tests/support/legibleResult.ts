import { expect } from 'vitest';
import { type Box, contains, overlap } from '#engine/scene/parts/box.ts';
import { estimateTextWidth } from '#engine/scene/parts/text.ts';
import { drawResult, type ResultDrawing } from '#engine/scene/result/drawResult.ts';
import type { Mark } from '#engine/scene/scene.ts';
import type { Still } from './stills.ts';

const PHONE = { size: { width: 366, height: 280 }, minFontPx: 12 };
export const STAGES = [
  PHONE,
  { size: { width: 390, height: 340 }, minFontPx: 12 },
  { size: { width: 960, height: 540 }, minFontPx: 14 },
  { size: { width: 1920, height: 1080 }, minFontPx: 22 },
];
/** A small phone, upright and on its side. A drawing may leave out labels there, but what it writes is legible. */
const SMALL_STAGES = [
  { size: { width: 352, height: 240 }, minFontPx: 12 },
  { size: { width: 337, height: 250 }, minFontPx: 12 },
];

export const getTexts = ({ marks }: ResultDrawing) => marks.filter(({ tag }) => tag === 'text');
export const getWords = (drawing: ResultDrawing) => getTexts(drawing).map(({ text }) => text!);

function getTextBox({ attributes, text = '' }: Mark): Box {
  const size = Number(attributes.fontSize);
  const width = estimateTextWidth(text, size, Number(attributes.fontWeight) >= 600);
  const offset = { middle: width / 2, end: width }[String(attributes.textAnchor)] ?? 0;
  return { x: Number(attributes.x) - offset, y: Number(attributes.y) - 0.85 * size, width, height: 1.05 * size };
}

/** The jobs that the headline names by number, and that no card, row or label below it has. */
function getUndrawnJobs(drawing: ResultDrawing): string[] {
  const getJobs = (text: string) =>
    [...text.matchAll(/\b(?:job|record|email|also)s? (\d+(?:(?:, | and )\d+)*)/gi)].flatMap(([, list]) =>
      list!.split(/\D+/),
    );
  const words = getWords(drawing);
  const drawn = [...words, ...getJobs(words.join(' ').replace(drawing.headline, ''))];
  return getJobs(drawing.headline).filter((job) => !drawn.includes(job));
}

/** Draws a still on each stage, and checks its text. */
export function drawLegibly(still: Still): ResultDrawing[] {
  const drawings = [...STAGES, ...SMALL_STAGES].map((stage) => {
    const drawing = drawResult({ ...still, ...stage });
    const texts = getTexts(drawing).map((mark) => ({ mark, box: getTextBox(mark) }));
    const problems = texts.flatMap(({ mark, box }, index) => [
      ...(contains({ x: 0, y: 0, ...stage.size }, box, 1) && !mark.text!.includes('…')
        ? []
        : [`${mark.text} is clipped`]),
      ...(Number(mark.attributes.fontSize) >= stage.minFontPx ? [] : [`${mark.text} is too small`]),
      ...texts
        .slice(0, index)
        .flatMap((other) => (overlap(box, other.box, 1) ? `${mark.text} covers ${other.mark.text}` : [])),
    ]);
    expect(problems, `${stage.size.width} px`).toEqual([]);
    expect(JSON.stringify(drawing)).not.toMatch(/NaN|Infinity|undefined|null/);
    expect(getWords(drawing).join(' ')).toContain(drawing.headline);
    expect(getUndrawnJobs(drawing), `${drawing.headline} (${stage.size.width} px)`).toEqual([]);
    return drawing;
  });
  return drawings.slice(0, STAGES.length);
}
