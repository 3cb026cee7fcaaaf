import type { Micros } from '../../simulation/kernel/types.ts';
import { Painter } from '../painter.ts';
import type { Size } from '../parts/box.ts';
import type { Mark } from '../scene.ts';
import type { Evidence } from './evidence.ts';
import type { Fact, WorldFacts } from './fact.ts';

export type ResultRun = {
  /** Names the run where there are two. */
  readonly label?: string;
  readonly facts: readonly Fact[];
  /** The moment up to which `facts` were read: the playhead, or the verdict's moment of a `before` run. */
  readonly untilMicros: Micros;
};

export type ResultInput = {
  readonly world: WorldFacts;
  readonly evidence: Evidence | undefined;
  /** One run, or two from top to bottom. The headline is about the last. */
  readonly runs: readonly ResultRun[];
  readonly size: Size;
  /** The smallest font size allowed. Text grows beyond it with `size`. */
  readonly minFontPx: number;
  /** Whether the playhead has reached the verdict. Before that, the evidence's title isn't true yet. */
  readonly isDecided: boolean;
};

export type ResultDrawing = {
  readonly headline: string;
  /** The whole drawing, including the headline. */
  readonly marks: readonly Mark[];
  /** The same facts for screen readers: one item for each lane or ledger line. */
  readonly lines: readonly string[];
};

export function drawResult({ evidence, runs, minFontPx }: ResultInput): ResultDrawing {
  const painter = new Painter(1, minFontPx);
  const headline = evidence?.title ?? 'What has happened so far';
  painter.text({ x: 0, y: minFontPx }, headline, { isStrong: true });
  return { headline, marks: painter.marks, lines: runs.flatMap(({ facts }) => facts.map(({ label }) => label)) };
}
