import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { formatAnswer, type WhySubject } from '#engine/narration/why.ts';
import type { SceneDescription } from '#engine/scene/sceneDescription.ts';
import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import type { Scenario, ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { explain } from '#runs/analysis/explain.ts';
import { narrate } from '#runs/analysis/narrate.ts';
import { recordRun } from '#runs/analysis/record.ts';
import { startRun } from '#runs/analysis/run.ts';
import { stage } from '#worlds/load-balancing/picture/stage.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { findFalseCaptions } from '../../../laws/claims/findFalseCaptions.ts';
import { lawOptions } from '../../../support/generatedScenario.ts';
import { runUpTo } from '../../../support/whyParsing.ts';
import { findFalseClaims } from '../../../support/whyVerifiers.ts';

const world = getWorld('distribution')!;

function getPreset(id: string, parameters: Scenario['parameters'] = {}): Scenario {
  const preset = getSideScenario(catalogue.presets.find(({ preset }) => preset === id)!, 'first');
  return { ...preset, compare: undefined, parameters: { ...preset.parameters, ...parameters } };
}

/** One worker, which is told to stop at 1 s, halfway through its only job. */
const stopMidJob = (parameters: Scenario['parameters'], ...script: readonly ScenarioEntry[]): Scenario => ({
  ...getPreset('errors-at-deploy', {
    ...{ workers: 1, arrivalRatePerSecond: 0, processingMs: 6_000, linkMs: 0, submitLinkMs: 0, routingDelayMs: 2_000 },
    ...parameters,
  }),
  script: [{ atMs: 0, do: 'submit' }, { atMs: 1_000, do: 'terminate', target: 'worker-1' }, ...script],
});
const SECOND_JOB = 9_002;

function ask(scenario: Scenario, about: WhySubject, atMs = scenario.untilMs) {
  const answers = [...explain(scenario, world, { about, atMicros: atMs * 1_000, knownMicros: atMs * 1_000 })];
  const { failures } = answers.at(-1)!;
  return { text: formatAnswer(answers[0]!).join(' '), cause: failures?.[0]?.cause };
}

const findEntry = (scenario: Scenario, kind: string) =>
  recordRun(scenario, world).entries.find((entry) => entry.kind === kind)!;
const askAboutFirst = (scenario: Scenario, kind: string) =>
  ask(scenario, { kind: 'entry', id: findEntry(scenario, kind).id });

describe('“Why?”', () => {
  test('explains an error among healthy workers by the routing delay', () => {
    const { text, cause } = askAboutFirst(getPreset('errors-at-deploy'), 'connectionFailed');
    expect(text).toContain('for the deploy, and stopped accepting jobs immediately.');
    expect(text).toContain('The load balancer learns of a stop only after 3 s, so it still sent job');
    expect(cause).toMatch(/learns of a stop 3 s late, and there is no preStop hook/);
  });

  test('does not call a job failed that a retry has saved', () => {
    const { text } = askAboutFirst(getPreset('errors-at-deploy', { maxAttempts: 3 }), 'connectionFailed');
    expect(text).toMatch(/^Why did an attempt at job \d+ fail\?/);
  });

  test('says that a preStop hook was shorter than the routing delay', () => {
    const scenario = stopMidJob({ preStopMs: 500 }, { atMs: 2_500, do: 'submit' });
    const { text } = ask(scenario, { kind: 'job', id: SECOND_JOB });
    expect(text).toContain('stopped accepting jobs 500 ms later, after its preStop hook.');
    expect(text).toContain(`only after 2 s, so it still sent job ${SECOND_JOB} there.`);
  });

  test('adds up the preStop hook and the work of a killed worker', () => {
    const scenario = stopMidJob({ preStopMs: 2_000, gracePeriodMs: 4_000 }, { atMs: 2_500, do: 'submit' });
    const { text } = askAboutFirst(scenario, 'crashed');
    expect(text).toContain('Worker 1 was killed at 5 s, when its grace period of 4 s');
    expect(text).toContain('needed 11 s: 2 s of preStop hook, then 9 s to finish jobs 9001 and 9002.');
  });

  test('names a preStop hook that is longer than the grace period', () => {
    expect(askAboutFirst(stopMidJob({ preStopMs: 5_000, gracePeriodMs: 4_000 }), 'crashed').text).toContain(
      'its preStop hook of 5 s used up the grace period',
    );
  });

  test('blames the pause, not the work, when a paused worker is killed', () => {
    const scenario = stopMidJob({ gracePeriodMs: 10_000 }, { atMs: 2_000, do: 'pause', target: 'worker-1' });
    const { text } = askAboutFirst(scenario, 'crashed');
    expect(text).toMatch(/told to stop at 1 s\. Worker 1 was frozen at 2 s\. Worker 1 was killed/);
  });

  test('explains why the autoscaler removes a busy worker, and what becomes of its job', () => {
    const scenario = getPreset('scale-in');
    expect(askAboutFirst(scenario, 'scaled').text).toMatch(
      /^Why did the autoscaler remove worker 3\? .* highest numbers, busy or not\.$/,
    );
    const { text, cause } = askAboutFirst(scenario, 'connectionFailed');
    expect(cause).toContain('its grace period of 4 s ended. The worker still had 1 job that takes 10 s.');
    expect(text).toMatch(/by the autoscaler, and needed .* Worker 3, which had job \d+, was killed/);
  });

  test('follows a worker through its stop', () => {
    const scenario = stopMidJob({ preStopMs: 1_000, gracePeriodMs: 30_000 });
    const askAt = (atMs: number) => ask(scenario, { kind: 'address', id: 'worker-1' }, atMs).text;
    expect(askAt(1_500)).toMatch(/preStop hook of 1 s\. Its grace period ends in 29.5 s\. .* doesn’t know/);
    expect(askAt(4_000)).toMatch(/still working on job 9001\. .* learned of the stop at 3 s\.$/);
    expect(askAt(8_000)).toMatch(/^Why is worker 1 not running\? .*at 6 s/);
    expect(askAt(8_000)).not.toMatch(/crash|kill/);
  });
});

test('the stage says whether a stopping worker still gets jobs', () => {
  const simulation = startRun(stopMidJob({ preStopMs: 1_000, processingMs: 2_500 }), world);
  const description: SceneDescription = stage;
  const states = [500, 1_500, 2_200, 2_800, 3_500].map((atMs) => {
    simulation.runUntil(atMs * 1_000);
    const fold = <State>(id: string) => simulation.foldState<State>(id);
    return description.describeNode('worker-1', { view: simulation.view, fold }).state;
  });
  expect(states).toEqual([
    'working on job 9001',
    'working on job 9001, in its preStop hook, still getting jobs',
    'working on job 9001, still getting jobs',
    'stopped, still getting jobs',
    'stopped',
  ]);
});

describe.each([
  ['errors-at-deploy', /failed: worker 1 .* The load balancer doesn’t know yet/],
  ['scale-in', /Worker 3 could not finish job \d+ in time\. The grace period is over/],
])('%s', (id, caption) => {
  test('has captions and a log that tell the stop, and no crash', () => {
    const scenario = getPreset(id);
    const captions = narrate(scenario, world, { speed: scenario.speed, isAuto: true }).captions.map(({ text }) => text);
    const log = recordRun(scenario, world).entries.flatMap((entry) => world.describeEntry(entry)?.text ?? []);
    expect(captions).toContainEqual(expect.stringMatching(caption));
    expect(log).toContainEqual(expect.stringMatching(/^Job \d+ fails: worker \d/));
    expect([...captions, ...log].filter((text) => /crash|broken/.test(text))).toEqual([]);
  });
});

test('captions and answers are true under any mix of stops and faults', async () => {
  const oneOf = fc.constantFrom;
  const target = oneOf('worker-1', 'worker-2', 'worker-3');
  const command = fc.oneof(
    fc.record({ do: fc.constant('terminate'), target, forMs: oneOf(100, 4_000) }),
    fc.record({ do: fc.constant('crash'), target, processOnly: fc.constant(true) }),
    fc.record({ do: fc.constant('deploy'), downMs: oneOf(0, 2_000) }),
    fc.record({ do: fc.constant('set'), parameter: fc.constant('workers'), value: oneOf(1, 2, 4) }),
    fc.record({
      do: oneOf('crash', 'restart', 'pause', 'resume'),
      target: fc.oneof(target, fc.constant('dispatcher')),
    }),
  );
  const parameters = fc.record({
    dispatchPolicy: oneOf('roundRobin', 'leastBusy', 'sharedQueue', 'workStealing'),
    processingMs: oneOf(500, 2_500),
    routingDelayMs: oneOf(0, 2_000),
    preStopMs: oneOf(0, 1_000, 3_000),
    gracePeriodMs: oneOf(0, 300, 2_500),
    healthCheckMs: oneOf(0, 500),
    breakerFailures: oneOf(0, 1),
    breakerTimeoutMs: oneOf(0, 2_000),
    maxAttempts: oneOf(1, 2),
  });
  const actions = fc.array(fc.tuple(fc.integer({ min: 2_000, max: 9_000 }), command), { minLength: 1, maxLength: 4 });
  const property = fc.property(parameters, actions, fc.integer({ min: 100, max: 5_000 }), (set, steps, lastMs) => {
    const script = steps.map(([atMs, entry]) => ({ ...entry, atMs })).toSorted((a, b) => a.atMs - b.atMs);
    const scenario = { ...getPreset('errors-at-deploy', set), script, untilMs: script.at(-1)!.atMs + lastMs };
    const { captions } = narrate(scenario, world, { speed: 1, isAuto: true });
    expect(findFalseCaptions(scenario, captions)).toEqual([]);

    const atMicros = scenario.untilMs * 1_000;
    const now = runUpTo(scenario, world, atMicros);
    const subjects: readonly WhySubject[] = [
      ...now.view.addresses().map((id) => ({ kind: 'address', id }) as const),
      ...now.entries
        .filter(({ kind, data }) => kind === 'connectionFailed' || kind === 'terminated' || data.stop !== undefined)
        .map(({ id }) => ({ kind: 'entry', id }) as const),
    ];
    const problems = subjects.flatMap((about) => {
      const { value: answer } = explain(scenario, world, { about, atMicros, knownMicros: atMicros }).next();
      return answer === undefined ? [`no answer about ${JSON.stringify(about)}`] : findFalseClaims(answer, now);
    });
    expect(problems).toEqual([]);
  });
  await fc.assert(property, { ...lawOptions(60), endOnFailure: true });
});

// https://kubernetes.io/docs/concepts/containers/container-lifecycle-hooks/, "Hook handler execution"
test('SIGTERM comes after the preStop hook, in the log, the captions and “Why?”', () => {
  const scenario = stopMidJob({ preStopMs: 1_000, gracePeriodMs: 30_000 });
  const { entries } = recordRun(scenario, world);
  const signals = entries.filter((entry) => world.describeEntry(entry)?.text.includes('sent SIGTERM'));
  expect(signals.map(({ atMicros }) => atMicros)).toEqual([2_000_000]);
  const captions = narrate(scenario, world)
    .captions.map(({ text }) => text)
    .join(' ');
  expect(captions).toContain('Worker 1 is told to stop.');
  expect(captions).not.toContain('sent SIGTERM');
  const { text } = ask(scenario, { kind: 'entry', id: entries.find(({ kind }) => kind === 'terminated')!.id });
  expect(text).toContain('Worker 1 began to stop at 1 s');
});
