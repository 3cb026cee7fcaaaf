import { describe, expect, it } from 'vitest';
import { blockedBy } from '../../src/kernel/network.ts';
import { microsOfMs } from '../../src/kernel/time.ts';
import { isKind, type KernelEntry } from '../../src/kernel/trace.ts';
import type { TraceEntry, WorldView } from '../../src/kernel/types.ts';
import { startRun } from '../../src/lab/run.ts';
import type { Scenario } from '../../src/scenarios/types.ts';
import { around, type Box, contains, overlap, union } from '../../src/stage/parts/box.ts';
import { widthOfNumber, widthOfWords } from '../../src/stage/parts/text.ts';
import type { Mark, Picture, Room } from '../../src/stage/picture.ts';
import { quietPlace } from '../../src/stage/quietPlace.ts';
import { type Plan, pictureOf, planKey, planStage, pointAt } from '../../src/stage/stage.ts';
import { wayBetween } from '../../src/stage/ways.ts';
import { catalogue } from '../../src/worlds/released.ts';
import { stages } from '../support/stages.ts';

const PHONE = { unit: 1, insets: { top: 0, bottom: 48 }, leastPx: 12 };

/** The rooms of real windows: what floats above and below is taken off. */
const ROOMS: { readonly [name: string]: Room & { readonly leastPx: number; readonly discPx: number } } = {
  laptop: { size: { width: 1310, height: 546 }, unit: 1, insets: { top: 52, bottom: 48 }, leastPx: 14, discPx: 96 },
  phone: { ...PHONE, size: { width: 390, height: 440 }, discPx: 64 },
  'narrow phone': { ...PHONE, size: { width: 360, height: 436 }, discPx: 64 },
  'small phone': { ...PHONE, size: { width: 320, height: 436 }, discPx: 56 },
  'phone on its side': { ...PHONE, size: { width: 572, height: 390 }, leastPx: 14, discPx: 56 },
  projector: {
    size: { width: 1280, height: 576 },
    unit: 1.3,
    insets: { top: 68, bottom: 62 },
    leastPx: 18.2,
    discPx: 86,
  },
};

/** Two stages side by side, or one above the other: any scenario can be compared. */
const HALVES: typeof ROOMS = {
  'half a laptop': {
    size: { width: 655, height: 322 },
    unit: 1,
    insets: { top: 0, bottom: 0 },
    leastPx: 14,
    discPx: 40,
  },
  'half a phone': {
    size: { width: 390, height: 178 },
    unit: 1,
    insets: { top: 0, bottom: 0 },
    leastPx: 12,
    discPx: 24,
  },
};

/** The estimate of words is too wide by about a seventh, so that what fits by it fits on the page. */
const TRUE_SHARE = 0.87;
/** Words may touch by so much of their line height. */
const TOUCH_PX = 4;

type Words = { readonly text: string; readonly px: number; readonly box: Box };

/** All words of marks, with the box that they take. */
function wordsIn(marks: readonly Mark[], dx = 0, dy = 0): Words[] {
  return marks.flatMap(({ tag, attributes, text = '', marks: inner = [] }): Words[] => {
    const [, x = 0, y = 0] = /^translate\((\S+) (\S+)\)/.exec(String(attributes.transform ?? '')) ?? [];
    if (tag !== 'text') return wordsIn(inner, dx + Number(x), dy + Number(y));
    const px = attributes.fontSize as number;
    const isNumber = attributes.className === 'number';
    const width = isNumber
      ? widthOfNumber(text, px)
      : widthOfWords(text, px, attributes.fontWeight === 650) * TRUE_SHARE;
    const anchor = { start: 0, middle: 0.5, end: 1 }[attributes.textAnchor as string]!;
    const left = (attributes.x as number) + dx - width * anchor;
    return [{ text, px, box: { x: left, y: (attributes.y as number) + dy - 0.96 * px, width, height: 1.21 * px } }];
  });
}

/** What says that something is wrong on a way: bars across it where it is cut, a cross where a message broke. */
function signsOfFaults({ ground, travellers, unit }: Picture, micros: number): Box[] {
  const bars = ground
    .filter(({ tag, attributes: { stroke, strokeDasharray } }) => {
      return tag === 'path' && stroke === 'var(--state-failed)' && strokeDasharray === undefined;
    })
    .map(({ attributes }) => {
      const numbers = String(attributes.d)
        .match(/-?[\d.]+/g)!
        .map(Number);
      const [xs, ys] = [0, 1].map((odd) => numbers.filter((_, i) => i % 2 === odd)) as [number[], number[]];
      const [x, y] = [Math.min(...xs), Math.min(...ys)];
      return { x, y, width: Math.max(...xs) - x, height: Math.max(...ys) - y };
    });
  const crosses = travellers
    .filter(({ kind, face }) => kind === 'lost' && face.job === undefined)
    .map((one) => around(pointAt(one, micros)!, 10 * unit, 10 * unit));
  return [...bars, ...crosses];
}

/** Ways that run through somebody at whom they don't end. */
function waysThrough(picture: Picture, plan: Plan, view: WorldView): string[] {
  return plan.links.flatMap(([from, to]) => {
    // Between two islands there is none.
    if (blockedBy(view.rules(), from, to)?.kind === 'partition') return [];
    const points = wayBetween(plan, from, to)?.points ?? [];
    return picture.nodes
      .filter(({ address }) => address !== from && address !== to)
      .filter(({ body }) => points.some(({ x, y }) => overlap(body, { x, y, width: 0, height: 0 })))
      .map(({ name }) => `the way from ${from} to ${to} runs through ${name}`);
  });
}

/** What is wrong with a picture, in words. */
function faultsIn(
  picture: Picture,
  plan: Plan,
  view: WorldView,
  { size, unit, insets, leastPx, discPx }: (typeof ROOMS)[string],
): string[] {
  const drawn = [...picture.furniture, ...picture.nodes];
  const words = wordsIn([...picture.ground, ...drawn.flatMap(({ marks }) => marks)]);
  const free = { x: 0, y: insets.top, width: size.width, height: size.height - insets.top - insets.bottom };
  const faults = [
    ...words.filter(({ px }) => px < leastPx - 0.05).map(({ text, px }) => `${text} is small: ${px}`),
    ...words.filter(({ box }) => !contains(free, box, TOUCH_PX * unit)).map(({ text }) => `${text} is outside`),
    ...picture.nodes.filter(({ body }) => !contains(free, body, 2)).map(({ name }) => `${name} is outside`),
  ];
  words.forEach((a, i) => {
    for (const b of words.slice(i + 1))
      if (overlap(a.box, b.box, TOUCH_PX * unit)) faults.push(`${a.text} on ${b.text}`);
  });
  picture.nodes.forEach((a, i) => {
    for (const b of picture.nodes.slice(i + 1)) if (overlap(a.body, b.body, 1)) faults.push(`${a.name} on ${b.name}`);
  });
  const signs = signsOfFaults(picture, view.nowMicros);
  signs.forEach((sign, i) => {
    if (signs.slice(i + 1).some((other) => overlap(sign, other, 1))) faults.push('a sign of a fault lies on another');
    for (const { text, box } of words) if (overlap(sign, box, TOUCH_PX * unit)) faults.push(`a sign lies on ${text}`);
  });
  faults.push(...waysThrough(picture, plan, view));
  const { islands } = plan;
  const { width, height } = [...drawn, ...islands].map(({ box }) => box).reduce(union);
  if (Math.max(width / free.width, height / free.height) < 0.75) faults.push('the stage is not filled');
  const discs = picture.nodes.filter(({ address }) => address.startsWith('server-')).map(({ body }) => body.width);
  // More than five, or a lone one beside four, have less room.
  const least = discPx * (discs.length > 5 || islands.some(({ members }) => members.length > 3) ? 0.7 : 1);
  if (Math.min(...discs) < least) faults.push(`the discs are small: ${Math.round(Math.min(...discs))}`);
  return faults;
}

/** Stages on which the question's card finds its place, with the size of its words in units. */
const ASKED: { readonly [name: string]: Room & { readonly wordsPx: number; readonly isNarrow?: true } } = {
  laptop: { size: { width: 1310, height: 546 }, unit: 1, insets: { top: 52, bottom: 48 }, wordsPx: 16 },
  'a drawer': { size: { width: 970, height: 546 }, unit: 1, insets: { top: 52, bottom: 48 }, wordsPx: 14 },
  projector: { size: { width: 1209, height: 622 }, unit: 1.22, insets: { top: 64, bottom: 59 }, wordsPx: 14 },
  'the lesson': {
    size: { width: 795, height: 622 },
    unit: 1.22,
    insets: { top: 64, bottom: 59 },
    wordsPx: 14,
    isNarrow: true,
  },
};

/** About the sizes that a card with these words may have. */
function cardSizes({ question = '', answers = [] }: Scenario, unit: number, px: number) {
  const linesOf = (text: string, width: number) => Math.ceil(widthOfWords(text, px, true) / width);
  return [29, 25, 21, 19, 17, 16, 15, 14, 13].map((rem) => {
    const width = rem * 16 - 24;
    const answer = (text: string) => Math.max(38, linesOf(text, width - 26) * px * 1.4 + 10) + 8;
    const height = linesOf(question, width - 40) * px * 1.6 + answers.reduce((sum, { text }) => sum + answer(text), 60);
    return { width: rem * 16 * unit, height: height * unit };
  });
}

/** Whom a card hides, and which words it cuts. */
function hiddenBy(card: Box, { nodes, furniture, ground }: Picture): string[] {
  const words = wordsIn([...ground, ...[...nodes, ...furniture].flatMap(({ marks }) => marks)]);
  return [
    ...nodes.filter(({ isRecord, body }) => !isRecord && overlap(card, body, 3)).map(({ name }) => `${name} is hidden`),
    ...words
      .filter(({ box }) => overlap(card, box, 3) && !contains(card, box, 3))
      .map(({ text }) => `“${text}” is cut`),
  ];
}

const placesOf = ({ places }: Plan): string => JSON.stringify([...places]);

/** What the sliders and menus of a stage can do to those who have no partition in their script. */
const CUT_OFF = [
  ['naive', 'worker-1', 'worker-2'],
  ['exponential', 'worker-1'],
  ['kill-the-coordinator', 'coordinator-1'],
  ['kill-the-coordinator', 'coordinator-1', 'coordinator-2'],
  ['kill-the-coordinator', 'coordinator-2', 'worker-1'],
].map(([preset, ...away]) => {
  const found = catalogue.presets.find((one) => one.preset === preset)!;
  const entry = { atMs: 1_000, do: 'partition', sides: [away, ['rest']] };
  return [
    `${preset} without ${away.join(' and ')}`,
    { ...found, question: undefined, script: [entry, ...found.script] },
  ] as const;
});

const DRAWN = [...catalogue.presets.map((scenario) => [scenario.preset, scenario] as const), ...CUT_OFF];

describe.each(DRAWN)('%s', (_, scenario) => {
  const stage = stages[scenario.world]!;
  const drops: KernelEntry<'messageDropped'>[] = [];
  const onEntry = (entry: TraceEntry): void => {
    if (isKind(entry, 'messageDropped')) drops.push(entry);
  };
  const world = catalogue.worlds.find(({ id }) => id === scenario.world)!;

  it('is drawn without a fault, and nobody jumps', () => {
    const run = startRun(scenario, world, { onEntry });
    const fold = <State>(id: string): State => run.foldState(id) as State;
    const seen = new Map<string, string>();
    const faults: string[] = [];
    const [stop] = scenario.stops ?? [];
    const pauseMs = stop !== undefined && 'atMs' in stop.when ? stop.when.atMs : scenario.untilMs / 2;
    for (const atMs of [pauseMs * 0.3, pauseMs, Math.min(scenario.untilMs, pauseMs * 1.5)]) {
      run.runUntil(microsOfMs(atMs));
      const view: WorldView = run.view;
      for (const [name, room] of Object.entries(
        scenario.compare || atMs === pauseMs ? { ...ROOMS, ...HALVES } : ROOMS,
      )) {
        const options = { drops: drops.slice(-60), fold, isCompared: name in HALVES };
        const plan = planStage(stage, view, options, room);
        const key = planKey(stage, view, room);
        if (seen.has(key) && seen.get(key) !== placesOf(plan)) faults.push(`${name}: somebody jumps`);
        seen.set(key, placesOf(plan));
        const picture = pictureOf(stage, plan, view, view.nowMicros, options);
        faults.push(...faultsIn(picture, plan, view, room).map((fault) => `${name} at ${atMs} ms: ${fault}`));
      }
    }
    expect(faults).toEqual([]);
  });

  // What a person plays by hand begins with *Start*, not with a question.
  const isAsked = scenario.question !== undefined && scenario.parameters.dispatchPolicy !== 'byHand';
  if (isAsked)
    it('has a place for its question, where it hides nobody and cuts no words', () => {
      const run = startRun(scenario, world, {});
      const options = { drops: [], fold: <State>(id: string): State => run.foldState(id) as State };
      const faults: string[] = [];
      for (const atMs of [scenario.opensAtMs ?? 0, scenario.untilMs / 2]) {
        run.runUntil(microsOfMs(atMs));
        for (const [name, room] of Object.entries(ASKED)) {
          const { size, unit, insets, wordsPx, isNarrow } = room;
          const picture = pictureOf(stage, planStage(stage, run.view, options, room), run.view, 0, options);
          const free = {
            x: 8,
            y: insets.top,
            width: size.width - 16,
            height: size.height - insets.top - insets.bottom,
          };
          const card = quietPlace(picture, free, cardSizes(scenario, unit, wordsPx));
          if (card !== undefined)
            faults.push(...hiddenBy(card, picture).map((fault) => `${name} at ${atMs} ms: ${fault}`));
          else if (!isNarrow && atMs === (scenario.opensAtMs ?? 0)) faults.push(`${name}: no place`);
        }
      }
      expect(faults).toEqual([]);
    });
});

it('says of a worker what it does with its job, in words that can be read out', () => {
  const said = new Set<string>();
  for (const id of ['naive', 'retry-at-once']) {
    const scenario = catalogue.presets.find(({ preset }) => preset === id)!;
    const run = startRun(scenario, catalogue.worlds.find(({ id: world }) => world === 'work-queue')!);
    const fold = <State>(name: string): State => run.foldState(name) as State;
    for (let ms = 1_000; ms < 6_000; ms += 50) {
      run.runUntil(microsOfMs(ms));
      said.add(stages['work-queue']!.spoken('worker-1', { view: run.view, fold }).state.replace(/\d+/, 'N'));
    }
  }
  expect([...said].toSorted()).toEqual([
    'calls the photo store for job N',
    'deletes job N',
    'stores the result of job N',
    'waits',
    'works on job N',
  ]);
});

it('counts in the table of everybody as people do, and leaves no job of a long list unsaid', () => {
  const said = new Set<string>();
  for (const id of ['naive', 'more-than-they-can-do', 'kill-the-coordinator', 'membership']) {
    const scenario = catalogue.presets.find(({ preset }) => preset === id)!;
    const run = startRun(scenario, catalogue.worlds.find(({ id: world }) => world === scenario.world)!);
    const fold = <State>(name: string): State => run.foldState(name) as State;
    for (let step = 1; step <= 60; step++) {
      run.runUntil(microsOfMs((scenario.untilMs * step) / 60));
      for (const address of run.view.addresses()) {
        const { state, holds } = stages[scenario.world]!.spoken(address, { view: run.view, fold });
        said.add(`${state}: ${holds}`);
      }
    }
  }
  const all = [...said];
  expect(all.filter((words) => /\b1 (jobs|photos|results|entries)\b|\bjobs \d+$/.test(words))).toEqual([]);
  expect(all).toContain('1 result: job 2');
  const lists = all.flatMap((words) => [
    ...words.matchAll(/^(\d+) (?:results|done|to assign): jobs ([\d, ]*\d)(?: and (\d+) more)?$/g),
  ]);
  expect(lists.some(([, , , more]) => more !== undefined)).toBe(true);
  for (const [words, count, ids, more = 0] of lists)
    expect(ids!.split(',').length + Number(more), words).toBe(Number(count));
});
