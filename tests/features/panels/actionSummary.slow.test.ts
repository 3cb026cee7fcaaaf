import { beforeAll, describe, expect, it } from 'vitest';
import { startRun } from '../../../src/analysis/run.ts';
import { createResultSource, type ResultModel } from '../../../src/features/panels/Result/resultSource.ts';
import { getComparison } from '../../../src/playback/comparison.ts';
import { MetricSampler } from '../../../src/playback/metricSamples.ts';
import type { Session } from '../../../src/playback/session.ts';
import { drawResult } from '../../../src/scene/result/drawResult.ts';
import type { Command } from '../../../src/simulation/kernel/types.ts';
import { getStageActions } from '../../../src/simulation/scenarios/stageActions.ts';
import type { Scenario } from '../../../src/simulation/scenarios/types.ts';
import { loadCatalogue } from '../../../src/state/catalogues.ts';
import { catalogue } from '../../../src/worlds/registry/library.ts';
import { getLoaders, worldLoaders } from '../../../src/worlds/registry/loaders.ts';
import { openLink } from '../../forks/support.ts';
import { drawLegibly } from '../../support/legibleResult.ts';
import { addPresses } from '../../support/stills.ts';
import { createTestSession, preset } from './testSession.tsx';

const SECOND = 1_000_000;
const LAPTOP = { size: { width: 938, height: 406 }, minFontPx: 14 };

beforeAll(() => Promise.all(Object.keys(worldLoaders).map((world) => loadCatalogue(world))));

/** Opens a preset with added actions, as a link does, and returns a reader of its Result at any second. */
async function open(id: string, actions: readonly (readonly [atMs: number, Command])[], more: Partial<Scenario> = {}) {
  const added = actions.map(([atMs, command]) => ({ atMs, ...command }));
  const script = [...preset(id).script, ...added].sort((a, b) => a.atMs - b.atMs);
  const session = createTestSession(id, { script, ...more });
  return { session, readAt: await createReader(session) };
}

async function createReader(session: Session): Promise<(seconds: number) => ResultModel> {
  const { second } = getComparison(session).getState();
  const content = await getLoaders(session.getState().world.id).outcome();
  const source = createResultSource(second ? [session, second] : [session], content);
  return (seconds) => {
    session.getState().seek(Math.round(seconds * SECOND));
    while (second?.getState().pendingSeekMicros !== undefined) second.getState().advance(0);
    return source(Infinity)!;
  };
}

const draw = (model: ResultModel) => drawResult({ ...model, ...LAPTOP });
const kill = (target: string): Command => ({ do: 'crash', target });
const setFailureRate = (value: number): Command => ({ do: 'set', parameter: 'failureProbability', value });

describe('a comparison', () => {
  const openSticky = () => open('sticky-connections', [[3_066.35, kill('worker-1')]], { seed: 7 });

  it('shows the kill, and the lost jobs of each side', async () => {
    const model = (await openSticky()).readAt(30);
    expect(model.summary!.period).toEqual([0, 30 * SECOND]);
    const { headline, lines } = draw(model);
    expect(headline).toBe(
      'You killed worker 1 at 3.07 s. Since then, 42 jobs were lost with “Kept open”, and 24 with “Renewed after 5 s”.',
    );
    expect(lines).toEqual([
      'worker 1: crashed from 3.07 s to 30 s',
      'Lost jobs',
      'Kept open: 0 at 0 s, and 42 at 30 s',
      'Renewed after 5 s: 0 at 0 s, and 24 at 30 s',
    ]);
  });

  it('forgets the action and the harm after a rewind', async () => {
    const { readAt } = await openSticky();
    const atEnd = draw(readAt(30));
    expect(readAt(3).summary).toMatchObject({ latestAction: undefined, count: undefined, lanes: [[], []] });
    expect(draw(readAt(30))).toEqual(atEnd);
  });
});

describe('the headline', () => {
  const getHeadline = async (id: string, actions: Parameters<typeof open>[1], seconds: number) =>
    draw((await open(id, actions)).readAt(seconds)).headline;

  it('tells of a lost quorum, not of a count that is milder', async () => {
    const kills = ['leader', 'server-1', 'server-2'].map((target, i) => [1_000 + 20 * i, kill(target)] as const);
    expect(await getHeadline('sandbox-raft', kills, 3)).toMatch(/At 3 s: no leader for 2 s/);
  });

  it('compares the number that the scenario is about, if nothing worse has happened', async () => {
    expect(await getHeadline('noisy-tenant', [[3_000, kill('worker-1')]], 20)).toMatch(
      /At 20 s: others wait [\d.]+ m?s with “In order of arrival”; others wait [\d.]+ m?s with “Fair queue”\.$/,
    );
  });

  it('dates an action before the first Play at the start', async () => {
    expect(await getHeadline('sticky-connections', [[0.001, kill('worker-1')]], 5)).toMatch(
      /^You killed worker 1 at the start\./,
    );
  });

  it('gives the jobs of a bulk import no numbers', async () => {
    const { lines } = draw((await open('noisy-tenant', [[3_000, kill('worker-1')]])).readAt(8));
    expect(lines.join()).toContain('import job');
    expect(lines.join()).not.toMatch(/90\d\d/);
  });
});

describe('a run without evidence', () => {
  it('has a lane for each of the last three subjects, and ends a fault where it was ended', async () => {
    const link = { from: 'worker-1', to: 'broker' };
    const { readAt } = await open('sandbox-queue', [
      [7_000, kill('worker-3')],
      [8_000, setFailureRate(0.3)],
      [12_000, kill('worker-2')],
      [15_000, { do: 'cut', ...link }],
      [18_000, setFailureRate(0.5)],
      [22_000, { do: 'mend', ...link }],
      [23_000, kill('worker-2')],
    ]);
    const { headline, lines } = draw(readAt(30));
    // The last kill missed, because that worker had already crashed.
    expect(headline).toMatch(
      /^You restored the link between worker 1 and the queue at 22 s\. Since then, \d+ jobs were lost \(\d+ before\)\.$/,
    );
    expect(lines.slice(0, 4)).toEqual([
      'worker 2: crashed from 12 s to 30 s',
      'Failure rate: 30% from 8 s to 18 s; 50% from 18 s to 30 s',
      'worker 1–queue: link cut from 15 s to 22 s',
      'Lost jobs',
    ]);
  });

  it('charts the counts of a fresh run, also after an action in the past', async () => {
    const { session, readAt } = await open('sandbox-queue', [[8_000, setFailureRate(0.5)]]);
    readAt(30);
    readAt(15);
    session.getState().perform(setFailureRate(0.1));
    const [line] = readAt(30).summary!.count!.chart!.lines;
    const { world, scenario } = session.getState();
    const run = startRun(scenario, world);
    const counted = line!.map(({ atMicros }) => {
      run.runUntil(atMicros);
      const values = world.metrics.flatMap((metric) => metric.getValues(run.foldState(metric.id), atMicros));
      return { atMicros, count: values.find(({ id }) => id === 'lost')!.value };
    });
    expect(line).toEqual(counted);
    expect(line!.length).toBeGreaterThan(50);
    expect(line!.at(-1)!.count).toBeGreaterThan(0);
  });

  it('starts its axis at the opening time, and beyond two minutes 5 s before the latest action', async () => {
    const actions = [
      [8_000, setFailureRate(0.3)],
      [100_000, kill('worker-1')],
    ] as const;
    const { readAt } = await open('sandbox-queue', actions, { untilMs: 620_000 });
    expect(readAt(120).summary!.period).toEqual([6 * SECOND, 120 * SECOND]);
    const late = readAt(600);
    expect(late.summary!.period).toEqual([95 * SECOND, 600 * SECOND]);
    for (const { headline } of drawLegibly(late))
      expect(headline).toMatch(/^You killed worker 1 at 1 min 40 s\. Since then, /);
  });

  it('keeps its lanes without harm, with the process that was hit on top', async () => {
    const { headline, lines } = draw(
      (await open('sandbox-queue', [[9_000, { do: 'slow', target: 'worker-3', factor: 1.1 }]])).readAt(60),
    );
    expect(headline).toMatch(/^You slowed down worker 3 at 9 s\. At 1 min: \d+ of \d+ done, 0 lost\.$/);
    expect(lines.map((line) => line.split(':')[0])).toEqual(['worker 3', 'worker 1', 'worker 2', 'worker 4']);
  });

  it('keeps its lanes in Raft, and names the server that was the leader', async () => {
    const { session, readAt } = await open('sandbox-raft', [[1_500, kill('leader')]]);
    const model = readAt(3);
    const { view } = session.getState().frame;
    const number = view
      .addresses()
      .find((address) => view.process(address)!.status === 'crashed')!
      .slice(-1);
    expect(model.summary!.count!.chart).toBeUndefined();
    expect(draw(model).headline).toMatch(new RegExp(`^You killed server ${number} at 1.5 s. At 3 s: server \\d leads`));
  });
});

describe('counting from the action', () => {
  async function drawAfter(actions: string) {
    const { session } = openLink(
      `#/play?s=sandbox-queue&r=3&do=set:failureProbability=0.5@9000,${actions}&t=31000&e=6`,
    );
    return draw((await createReader(session))(31));
  }

  it('keeps earlier harm apart', async () => {
    expect((await drawAfter('set:maxAttempts=9@20000,set:workers=5@20000,crash:worker-1@20001')).headline).toBe(
      'You killed worker 1 at 20 s. Since then, no jobs were lost (8 before).',
    );
  });
});

it('doesn’t take a script’s fault for the user’s', async () => {
  const scripted = catalogue.presets.find(
    ({ world, script, compare }) => world === 'work-queue' && !compare && script.some((entry) => entry.do === 'crash'),
  )!;
  const { readAt } = await open(scripted.preset!, [], { seed: scripted.seed + 1 });
  expect(readAt(scripted.untilMs / 1_000).summary).toMatchObject({ latestAction: undefined });
});

it('gives no lane to the faults that an on-call round asks for', async () => {
  const { readAt } = await open('on-call-square-2017', []);
  const { count, lanes } = readAt(preset('on-call-square-2017').untilMs / 1_000).summary!;
  expect(count?.chart).toBeDefined();
  expect(lanes).toEqual([[]]);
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

const playable = catalogue.presets.filter(
  (scenario, index) => scenario.preset!.startsWith('sandbox') || scenario.compare || index % 4 === 0,
);

it.each(playable.map((scenario) => [scenario.preset!, scenario] as const))(
  '%s stays legible after presses, and its headline agrees with its chart',
  async (id, scenario) => {
    const world = catalogue.worlds.find((candidate) => candidate.id === scenario.world)!;
    const presses = getStageActions(world, scenario).map((_, button) => ({ button, share: 0.1 + button / 10 }));
    const { script } = addPresses(scenario, presses);
    const session = createTestSession(id, { script, seed: scenario.seed + 1 });
    const model = (await createReader(session))(scenario.untilMs / 1_000);
    const { count, latestAction, period } = model.summary!;
    for (const { headline } of drawLegibly(model)) {
      expect(headline.startsWith('You ')).toBe(latestAction !== undefined);
      if (!count?.chart) continue;
      const amount = Math.max(...count.totals.map((total, side) => total - (count.isLevel ? 0 : count.before[side]!)));
      expect(headline).toContain(amount === 0 ? ' no ' : amount.toLocaleString('en'));
    }
    expect(latestAction?.atMicros ?? period[0]).toBeGreaterThanOrEqual(period[0]);
    expect(count?.chart?.lines.map((line) => line.at(-1)!.count) ?? count?.totals).toEqual(count?.totals);
  },
);
