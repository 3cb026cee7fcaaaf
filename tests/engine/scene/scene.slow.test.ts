import { describe, expect, it } from 'vitest';
import { buildScene, getLayoutKey, layoutScene, type SceneLayout } from '#engine/scene/buildScene.ts';
import { type Box, contains, overlap } from '#engine/scene/parts/box.ts';
import { estimateTextWidth } from '#engine/scene/parts/text.ts';
import { placeOverlay } from '#engine/scene/placeOverlay.ts';
import type { Scene, Viewport } from '#engine/scene/scene.ts';
import { album } from '#engine/scene/shapes/shelf.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { isKind, type KernelEntry } from '#engine/simulation/kernel/trace.ts';
import type { TraceEntry, WorldView } from '#engine/simulation/kernel/types.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { startPictureRun } from '../../support/leanRuns.ts';
import { stages } from '../../support/stages.ts';
import { collectText, findLayoutProblems, type Screen } from './layoutProblems.ts';

const PHONE = { unit: 1, insets: { top: 0, bottom: 48 }, leastPx: 12 };

/** Viewports of real devices, with insets for the overlays. */
const VIEWPORTS: { readonly [name: string]: Screen } = {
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

/** Half-size viewports, since any scenario can be shown in a comparison. */
const HALF_VIEWPORTS: typeof VIEWPORTS = {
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

/** Only a large embed lays a card over the picture. */
const EMBED: Viewport = { size: { width: 970, height: 546 }, unit: 1, insets: { top: 52, bottom: 48 } };
const CARD_FONT_PX = 14;

/** The approximate possible sizes of a card with as much text as a scenario's question. */
function cardSizes({ question = '', answers = [] }: Scenario, unit: number, px: number) {
  const linesOf = (text: string, width: number) => Math.ceil(estimateTextWidth(text, px, true) / width);
  return [29, 25, 21, 19, 17, 16, 15, 14, 13].map((rem) => {
    const width = rem * 16 - 24;
    const answer = (text: string) => Math.max(38, linesOf(text, width - 26) * px * 1.4 + 10) + 8;
    const height = linesOf(question, width - 40) * px * 1.6 + answers.reduce((sum, { text }) => sum + answer(text), 60);
    return { width: rem * 16 * unit, height: height * unit };
  });
}

/** The nodes that a card hides, and the text that it cuts. */
function hiddenBy(card: Box, { nodes, staticObjects, background }: Scene): string[] {
  const words = collectText([...background, ...[...nodes, ...staticObjects].flatMap(({ marks }) => marks)]);
  return [
    ...nodes.filter(({ isRecord, body }) => !isRecord && overlap(card, body, 3)).map(({ name }) => `${name} is hidden`),
    ...words
      .filter(({ box }) => overlap(card, box, 3) && !contains(card, box, 3))
      .map(({ text }) => `“${text}” is cut`),
  ];
}

const serialisePlacements = ({ placements: places }: SceneLayout): string => JSON.stringify([...places]);

/** Partitions that a user can create in scenarios whose script has none. */
const CUT_OFF = [
  ['naive', 'worker-1', 'worker-2'],
  ['exponential', 'worker-1'],
  ['crash-before-commit', 'consumer-2'],
  ['lock-convoy', 'app-1'],
  ['inbox', 'relay'],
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

/** The smallest and largest topics and groups, with everything that their stage can show. */
const STREAMS = [
  [1, 1, 'block'],
  [1, 6, 'deadLetter'],
  [4, 3, 'skip'],
  [6, 1, 'block'],
  [6, 6, 'retryTopic'],
].map(([partitions, consumers, onFailure]) => {
  const found = catalogue.presets.find((one) => one.preset === 'crash-before-commit')!;
  const parameters = {
    ...found.parameters,
    partitions: partitions!,
    consumers: consumers!,
    onFailure: onFailure!,
    poisonItems: [8],
  };
  return [
    `streams with ${partitions} partitions and ${consumers} consumers`,
    { ...found, question: undefined, parameters },
  ] as const;
});

const CASES = [...catalogue.presets.map((scenario) => [scenario.preset, scenario] as const), ...CUT_OFF];

describe.each([...CASES, ...STREAMS])('%s', (_, scenario) => {
  const stage = stages[scenario.world]!;
  const drops: KernelEntry<'messageDropped'>[] = [];
  const onEntry = (entry: TraceEntry): void => {
    if (isKind(entry, 'messageDropped')) drops.push(entry);
  };

  it('has no layout problems, and no node moves', () => {
    const run = startPictureRun(scenario, { onEntry });
    const fold = <State>(id: string): State => run.foldState(id) as State;
    const seen = new Map<string, string>();
    const problems: string[] = [];
    const [stop] = scenario.stops ?? [];
    const pauseMs = stop !== undefined && 'atMs' in stop.when ? stop.when.atMs : scenario.untilMs / 2;
    for (const atMs of [pauseMs * 0.3, pauseMs, Math.min(scenario.untilMs, pauseMs * 1.5)]) {
      run.runUntil(msToMicros(atMs));
      const view: WorldView = run.view;
      for (const [name, viewport] of Object.entries(
        scenario.compare || atMs === pauseMs ? { ...VIEWPORTS, ...HALF_VIEWPORTS } : VIEWPORTS,
      )) {
        const options = {
          drops: drops.slice(-60),
          fold,
          script: scenario.script,
          introduction: scenario,
          isCompared: name in HALF_VIEWPORTS,
        };
        const plan = layoutScene(stage, view, options, viewport);
        const key = getLayoutKey(stage, { view, fold }, viewport);
        if (seen.has(key) && seen.get(key) !== serialisePlacements(plan)) problems.push(`${name}: somebody jumps`);
        seen.set(key, serialisePlacements(plan));
        const scene = buildScene(stage, plan, view, view.nowMicros, options);
        problems.push(
          ...findLayoutProblems(scene, plan, view, viewport).map((fault) => `${name} at ${atMs} ms: ${fault}`),
        );
      }
    }
    expect(problems).toEqual([]);
  });

  // Manually played scenarios begin with *Start*, not with a question.
  const isAsked = scenario.question !== undefined && scenario.parameters.dispatchPolicy !== 'byHand';
  if (isAsked)
    it('fits a card without hiding nodes or cutting text', () => {
      const run = startPictureRun(scenario);
      const options = {
        drops: [],
        script: scenario.script,
        introduction: scenario,
        fold: <State>(id: string): State => run.foldState(id) as State,
      };
      const problems: string[] = [];
      const isArranged = 'arrange' in stage || stage.findArranger?.(run.view, false, scenario.preset) !== undefined;
      for (const atMs of [scenario.opensAtMs ?? 0, scenario.untilMs / 2]) {
        run.runUntil(msToMicros(atMs));
        const { size, unit, insets } = EMBED;
        const plan = layoutScene(stage, run.view, options, EMBED);
        const scene = buildScene(stage, plan, run.view, 0, options);
        const free = {
          x: 8,
          y: insets.top,
          width: size.width - 16,
          height: size.height - insets.top - insets.bottom,
        };
        // A world that arranges itself fills the stage, and so does a picture without an album that the card could
        // cover. The card then docks below the picture, which makes room.
        const lacksAlbum = scenario.world === 'work-queue' && !plan.groups.some(({ group }) => group.shape === album);
        const fillsStage = isArranged || lacksAlbum;
        const card = placeOverlay(scene, free, cardSizes(scenario, unit, CARD_FONT_PX));
        if (card !== undefined) problems.push(...hiddenBy(card, scene).map((fault) => `at ${atMs} ms: ${fault}`));
        else if (!fillsStage && atMs === (scenario.opensAtMs ?? 0)) problems.push('no place');
      }
      expect(problems).toEqual([]);
    });
});

it('describes a worker’s activity for screen readers', () => {
  const said = new Set<string>();
  for (const id of ['naive', 'retry-at-once']) {
    const scenario = catalogue.presets.find(({ preset }) => preset === id)!;
    const run = startPictureRun(scenario);
    const fold = <State>(name: string): State => run.foldState(name) as State;
    for (let ms = 1_000; ms < 6_000; ms += 50) {
      run.runUntil(msToMicros(ms));
      said.add(stages['work-queue']!.describeNode('worker-1', { view: run.view, fold }).state.replace(/\d+/, 'N'));
    }
  }
  expect(said).toContain('working on job N, attempt 2 of 5, job 5 has 1 failed attempt');
  expect([...new Set([...said].map((state) => state.split(',')[0]))].toSorted()).toEqual([
    'calling the photo store for job N',
    'deleting job N',
    'idle',
    'saving the result of job N',
    'working on job N',
  ]);
});

it('pluralises counts in the table view, and accounts for every job in a long list', () => {
  const said = new Set<string>();
  for (const id of ['naive', 'more-than-they-can-do', 'kill-the-coordinator', 'membership']) {
    const scenario = catalogue.presets.find(({ preset }) => preset === id)!;
    const run = startPictureRun(scenario);
    const fold = <State>(name: string): State => run.foldState(name) as State;
    for (let step = 1; step <= 60; step++) {
      run.runUntil(msToMicros((scenario.untilMs * step) / 60));
      for (const address of run.view.addresses()) {
        const { state, holds } = stages[scenario.world]!.describeNode(address, { view: run.view, fold });
        said.add(`${state}: ${holds}`);
      }
    }
  }
  const all = [...said];
  expect(all.filter((words) => /\b1 (jobs|photos|results|entries)\b|\bjobs \d+$/.test(words))).toEqual([]);
  expect(all).toContain('1 result: job 2');
  const lists = all.flatMap((words) => [
    ...words.matchAll(/^(\d+) (?:results|waiting): jobs ([\d, ]*\d)(?: and (\d+) more)?$/g),
  ]);
  expect(lists.some(([, , , more]) => more !== undefined)).toBe(true);
  for (const [words, count, ids, more = 0] of lists)
    expect(ids!.split(',').length + Number(more), words).toBe(Number(count));
});
