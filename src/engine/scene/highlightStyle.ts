import { round1 } from '#common/utils/math.ts';
import type { Style } from './scene.ts';

const OUTLINE_WIDTH = 1.5;
const PROJECTOR_OUTLINE_WIDTH = 3;

/**
 * The two strokes of a highlight. The wide one is transparent except in the projector theme. So a scene needn't know
 * the theme, and SVG, canvas and saved pictures agree.
 */
export const getHighlightStyles = (unit: number, fill = 'var(--highlight)'): readonly Style[] => [
  { className: 'highlight', fill, stroke: 'var(--highlight-line)', strokeWidth: round1(OUTLINE_WIDTH * unit) },
  { fill: 'none', stroke: 'var(--highlight-wide-line)', strokeWidth: round1(PROJECTOR_OUTLINE_WIDTH * unit) },
];
