import { beforeAll, describe, expect, it } from 'vitest';
import { drawOutcomes } from '#engine/scene/result/outcomes/drawOutcomes.ts';
import { isPlaygroundPreset } from '#engine/simulation/scenarios/playgroundPreset.ts';
import { getStageActions } from '#engine/simulation/scenarios/stageActions.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { getOutcomeReader } from '#page/features/views/Result/outcomes/outcomeReader.ts';
import { getResultKind } from '#page/features/views/Result/resultKind.ts';
import { createResultSource } from '#page/features/views/Result/resultSource.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { startRun } from '#runs/analysis/run.ts';
import { complete } from '#runs/forks/task.ts';
import { getComparison } from '#runs/playback/comparison.ts';
import { MetricSampler } from '#runs/playback/metricSamples.ts';
import type { Session } from '#runs/playback/session.ts';
import { WORLD_IDS } from '#worlds/registry/ids.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getLoaders } from '#worlds/registry/loaders.ts';
import { IMPORTED_LOG_PRESET } from '#worlds/registry/worldIndex.ts';
import { drawLegibly, STAGES } from '../../../support/legibleResult.ts';
import { addPresses } from '../../../support/stills.ts';
import { createTestSession, preset } from '../session/testSession.tsx';

const SECOND = 1_000_000;
const KILL = { atMs: 3_000, do: 'crash', target: 'worker-1' };

beforeAll(() => Promise.all(WORLD_IDS.map((world) => loadCatalogue(world))));

const readOutcomes = (session: Session) => complete(getOutcomeReader(session).read(undefined));

describe('the kind of drawing', () => {
  const getKind = (scenario: Scenario, stepEvidence?: Parameters<typeof getResultKind>[1]) =>
    getResultKind({ scenario, isPlayground: false }, stepEvidence);

  it.each([
    { run: 'an unchanged scenario', id: 'naive', changes: {}, kind: 'facts' },
    { run: 'a longer run', id: 'naive', changes: { untilMs: 90_000 }, kind: 'facts' },
    { run: 'another seed', id: 'naive', changes: { seed: 99 }, kind: 'outcomes' },
    { run: 'an added fault', id: 'naive', changes: { script: [KILL] }, kind: 'outcomes' },
    { run: 'a changed comparison', id: 'sticky-connections', changes: { script: [KILL] }, kind: 'facts' },
    { run: 'an imported log', id: 'naive', changes: { preset: IMPORTED_LOG_PRESET }, kind: 'outcomes' },
  ])('is $kind for $run', ({ id, changes, kind }) => {
    expect(getKind({ ...preset(id), ...changes })).toBe(kind);
  });

  it('is facts for a lesson step with evidence, although its run is changed', () => {
    const evidence = { form: 'lanes', rows: 'process', kinds: ['crash'], title: 'The goal.' } as const;
    expect(getKind({ ...preset('naive'), seed: 99 }, { evidence, decidedAtMicros: undefined })).toBe('facts');
  });

  it('is facts for every unchanged scenario whose verdict has evidence', async () => {
    for (const scenario of catalogue.presets) {
      const { verdicts } = await getLoaders(scenario.world).outcome();
      if (verdicts[scenario.preset!]?.evidence) expect(getKind(scenario), scenario.preset).toBe('facts');
    }
  });
});

describe('a changed scenario’s charts', () => {
  it('have the counts of a fresh run and no counterfactual, also after a fix and a rewind', () => {
    const session = createTestSession('naive');
    const { seek, perform } = session.getState();
    seek(10 * SECOND);
    perform({ do: 'set', parameter: 'retryStrategy', value: 'immediate' });
    seek(20 * SECOND);
    seek(15 * SECOND);
    const { times, series, actions, counterfactualLabels } = readOutcomes(session);

    const { world, scenario } = session.getState();
    const run = startRun(scenario, world);
    const lostCounts = times.map((atMicros) => {
      run.runUntil(atMicros);
      const values = world.metrics.flatMap((metric) => metric.getValues(run.foldState(metric.id), atMicros));
      return values.find(({ id }) => id === 'lost')!.value;
    });
    expect(lostCounts.at(-1)).toBeGreaterThan(0);
    expect(series.map(({ values }) => values)).toContainEqual(lostCounts);
    expect(actions).toHaveLength(1);
    expect(counterfactualLabels).toEqual([]);
  });

  it.each(['broker-dies', 'square-2017'])('don’t mark the scripted faults of %s', (id) => {
    const session = createTestSession(id, { seed: 99 });
    session.getState().seek(session.getState().untilMicros);
    expect(readOutcomes(session).actions).toEqual([]);
  });
});

it('samples a chart in several calls if time is short', () => {
  const session = createTestSession('sandbox-queue');
  session.getState().seek(20 * SECOND);
  let nowMs = 0;
  const sampler = new MetricSampler(['completions'], () => (nowMs += 10));
  const { world } = session.getState();
  const times = [5, 10, 15].map((seconds) => seconds * SECOND);
  const results = times.map(() => sampler.readWithin(world, session.history(), times, 1));
  expect(results).toEqual([
    undefined,
    undefined,
    new MetricSampler(['completions']).read(world, session.history(), times),
  ]);
});

describe('after a press of each button', () => {
  const scenarios = catalogue.presets.filter((scenario) => !isPlaygroundPreset(scenario));
  const toIds = (list: readonly Scenario[]) => list.map((scenario) => scenario.preset!);

  function playWithPresses(id: string): Session {
    const scenario = preset(id);
    const world = catalogue.worlds.find((candidate) => candidate.id === scenario.world)!;
    const presses = getStageActions(world, scenario).map((_, button) => ({ button, share: 0.1 + button / 10 }));
    const session = createTestSession(id, { script: addPresses(scenario, presses).script, seed: scenario.seed + 1 });
    // A comparison's second side follows the first only once it exists.
    getComparison(session);
    session.getState().seek(session.getState().untilMicros);
    return session;
  }

  it.each(toIds(scenarios.filter(({ compare }, index) => !compare && index % 4 === 0)))(
    '%s names each outcome and its figure on every stage',
    (id) => {
      const history = readOutcomes(playWithPresses(id));
      const words = history.series.flatMap(({ label, values, format }) => [label, format(values.at(-1)!)]);
      expect(history.series.flatMap(({ values }) => values).every(Number.isFinite)).toBe(true);
      for (const { size, minFontPx } of STAGES) {
        const { marks, drawCursor } = drawOutcomes(history, size, minFontPx);
        const texts = [...marks, ...drawCursor(history.playheadIndex)].map(({ text }) => text);
        expect(texts).toEqual(expect.arrayContaining(words));
      }
    },
  );

  it.each(toIds(scenarios.filter(({ compare }) => compare)))(
    'the comparison %s stays legible, and its headline names both sides',
    async (id) => {
      const session = playWithPresses(id);
      const second = getComparison(session).getState().second!;
      while (second.getState().pendingSeekMicros !== undefined) second.getState().advance(0);
      const { world, compare } = preset(id);
      const model = createResultSource([session, second], await getLoaders(world).outcome())(Infinity)!;
      for (const { headline } of drawLegibly(model)) {
        expect(headline).toContain(compare!.first.label);
        expect(headline).toContain(compare!.second.label);
      }
    },
  );
});
