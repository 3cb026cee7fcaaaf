import { scaleLinear } from 'd3-scale';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type Box, overlap } from '#engine/scene/parts/box.ts';
import { drawResult, type ResultInput } from '#engine/scene/result/drawResult.ts';
import type { Evidence } from '#engine/scene/result/evidence.ts';
import { FACT_SEVERITY, type ResultFact, type WorldFacts } from '#engine/scene/result/fact.ts';
import { drawOutcomes } from '#engine/scene/result/outcomes/drawOutcomes.ts';
import type { Mark } from '#engine/scene/scene.ts';
import { getWords } from '../support/legibleResult.ts';
import '../support/propertySeed.ts';

/* However crowded or narrow a drawing is, each mark stands at its own time. The ledger has no time axis. */

const END_MS = 12_000;
const untilMicros = END_MS * 1_000;
const world: WorldFacts = {
  isRelevant: () => false,
  getFacts: () => [],
  getProcessName: (address) => address,
  spanMs: END_MS,
  defaultKinds: { process: ['write'], job: ['write'] },
};
const common = { kinds: ['work', 'write'], title: 'Writes' };
const lanes: Evidence = { ...common, form: 'lanes', rows: 'process' };

/** The marks under test are the only ones in the tone `active`. */
const getWrite = (atMs: number, more?: Partial<ResultFact>): ResultFact => ({
  kind: 'write',
  label: 'write',
  tone: 'active',
  process: 'storage',
  job: 1,
  fromMicros: atMs * 1_000,
  ...more,
});
const work = getWrite(0, { kind: 'work', label: 'works', tone: 'working', process: 'worker', toMicros: untilMicros });
const toCards = (times: readonly number[]) =>
  times.map((atMs, index) => getWrite(atMs, { shape: 'card', shortLabel: String(30 + index) }));
const toDots = (times: readonly number[]) => times.map((atMs, index) => getWrite(atMs, { label: `kind ${index % 3}` }));

const draw = (width: number, facts: readonly ResultFact[], more?: Partial<ResultInput>) =>
  drawResult({
    world,
    evidence: lanes,
    runs: [{ facts, untilMicros }],
    size: { width, height: 300 },
    minFontPx: 12,
    isDecided: true,
    ...more,
  });

function getBoxes(marks: readonly Mark[]): Box[] {
  return marks
    .filter(({ tag, attributes }) => tag !== 'text' && String(attributes.fill).includes('state-active'))
    .map(({ attributes: { x, y, cx, cy, width = 0, height = 0 } }) => ({
      x: Number(x ?? cx),
      y: Number(y ?? cy),
      width: Number(width),
      height: Number(height),
    }));
}

/** Reads the scale from the labels of the axis, except the outer ones, which may make way for the edge. */
function readAxis(marks: readonly Mark[]) {
  const ticks = marks.flatMap(({ text = '', attributes }) => {
    const ms = /^[\d.]+\ss$/.test(text) ? Number.parseFloat(text) * 1_000 : 0;
    return ms > 0 && ms < END_MS - 1_000 ? { ms, x: Number(attributes.x) } : [];
  });
  const [first, last] = [ticks[0]!, ticks.at(-1)!];
  return scaleLinear([first.ms, last.ms], [first.x, last.x]);
}

const FORMS: Record<string, (width: number, times: readonly number[]) => readonly Mark[]> = {
  'cards in lanes by process': (width, times) => draw(width, [work, ...toCards(times)]).marks,
  'cards and dots in lanes by job, while the run plays': (width, times) =>
    draw(width, [work, ...toCards(times), ...toDots(times)], { evidence: { ...lanes, rows: 'job' }, isDecided: false })
      .marks,
  'cards in a comparison': (width, times) =>
    draw(width, [], { runs: ['A', 'B'].map((label) => ({ label, untilMicros, facts: [work, ...toCards(times)] })) })
      .marks,
  'actions in a playground': (width, times) => {
    const series = [
      { label: 'Done', tone: 'working', values: [0, 1], counterfactualValues: [], minTop: 1, format: String } as const,
    ];
    const actions = times.map((atMs) => ({ atMicros: atMs * 1_000, label: 'Kill a worker' }));
    const history = {
      times: [0, untilMicros],
      playheadIndex: 1,
      untilMicros,
      series,
      actions,
      counterfactualLabels: [],
      formatTime: String,
    };
    return drawOutcomes(history, { width, height: 300 }, 12).marks;
  },
};

const widths = fc.integer({ min: 312, max: 1_920 });
const bursts = fc
  .tuple(
    fc.nat(END_MS - 1_000),
    fc.array(fc.oneof(fc.nat(10), fc.nat(999)), { minLength: 1, maxLength: 40, size: 'max' }),
  )
  .map(([start, delays]) => delays.map((delay) => start + delay).sort((a, b) => a - b));
const getDistance = (from: number, to: readonly number[]) => Math.min(...to.map((other) => Math.abs(other - from)));

describe('no mark moves in time', () => {
  it.each(Object.entries(FORMS))('%s', async (_, drawForm) => {
    await fc.assert(
      fc.property(widths, bursts, (width, times) => {
        const marks = drawForm(width, times);
        const expected = times.map(readAxis(marks));
        const drawn = getBoxes(marks).map((box) => box.x + box.width / 2);
        for (const x of drawn) expect(getDistance(x, expected)).toBeLessThan(1);
        // Equal marks within two pixels are drawn once.
        for (const x of expected) expect(getDistance(x, drawn)).toBeLessThan(2.5);
      }),
    );
  });

  it('bars in a chart', async () => {
    await fc.assert(
      fc.property(widths, bursts, (width, times) => {
        const evidence: Evidence = { ...common, form: 'chart', quantity: 'Writes', stepMs: 500 };
        const { marks } = draw(width, toDots(times), { evidence });
        const starts = times.map((atMs) => atMs - (atMs % 500)).map(readAxis(marks));
        const bars = getBoxes(marks.filter(({ attributes }) => attributes.rx === 0));
        expect(bars).not.toEqual([]);
        for (const { x } of bars) expect(getDistance(x, starts)).toBeLessThan(1);
      }),
    );
  });
});

describe('cards of one moment', () => {
  it('stack from top to bottom, each with its number', () => {
    const drawing = draw(366, [work, ...toCards([5_000, 5_000, 5_000])]);
    const boxes = getBoxes(drawing.marks);
    expect(new Set(boxes.map(({ x }) => x)).size).toBe(1);
    expect(
      boxes.filter((box, index) => index > 0 && (overlap(box, boxes[index - 1]!) || box.y < boxes[index - 1]!.y)),
    ).toEqual([]);
    expect(getWords(drawing)).toEqual(expect.arrayContaining(['30', '31', '32']));
  });

  it('keep the highlighted one if they are too many, and count the rest', () => {
    const refused = getWrite(5_000, { kind: 'refused', shape: 'card', shortLabel: '99' });
    const drawing = draw(366, [work, ...toCards(Array(7).fill(5_000)), refused], {
      evidence: { ...lanes, point: 'refused' },
    });
    expect(getWords(drawing)).toEqual(expect.arrayContaining(['99', '30', '31', '+5']));
  });
});

describe('without evidence, the lanes have the headline’s job', () => {
  it('if it names one of long ago', () => {
    const repeat = { job: undefined, severity: FACT_SEVERITY.serious, sentence: 'Jobs 30 and 31 ran again.' };
    const facts = toCards([1_000, 60_000]).map((card) => ({ ...card, ...repeat }));
    const drawing = draw(366, [], { evidence: undefined, runs: [{ facts, untilMicros: 60_000_000 }] });
    expect(getWords(drawing)).toEqual(expect.arrayContaining([repeat.sentence, '30', '31']));
  });
});
