import { describe, expect, test } from 'vitest';
import { SERVICE_FACTS } from '#engine/curriculum/reference/services.ts';
import { formatDiagnosis, formatFix } from '#engine/narration/fix.ts';
import type { WhySubject } from '#engine/narration/why.ts';
import { describeCheckers } from '#engine/simulation/invariants/checker.ts';
import { getSideScenario, SIDES } from '#engine/simulation/scenarios/compare.ts';
import { getOfferedParameters } from '#engine/simulation/scenarios/services.ts';
import { getStageActions } from '#engine/simulation/scenarios/stageActions.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { withTerms } from '#engine/simulation/scenarios/worldTerms.ts';
import { explain } from '#runs/analysis/explain.ts';
import { narrate } from '#runs/analysis/narrate.ts';
import { recordRun } from '#runs/analysis/record.ts';
import { getExplanations } from '#worlds/registry/explanations.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { getTexts, LAPTOP, runTo } from '../engine/scene/support.ts';
import { CLOUD_SERVICES, withService } from '../support/cloudServices.ts';

const OTHER_SYSTEMS = ['Kubernetes', 'PostgreSQL', 'NGINX', 'YARP', 'Envoy', 'Polly'];

const getWorldOf = (scenario: Scenario) => withTerms(getWorld(scenario.world)!, scenario);

function askWhy(scenario: Scenario, about: WhySubject = { kind: 'run' }) {
  const atMicros = scenario.untilMs * 1_000;
  return [...explain(scenario, getWorldOf(scenario), { about, atMicros, knownMicros: atMicros })].at(-1)!;
}

function getAnswerTexts(scenario: Scenario, about: WhySubject) {
  const { question, steps = [], failures = [] } = askWhy(scenario, about) ?? {};
  const fixes = failures.flatMap((diagnosis) => diagnosis.fixes);
  return [
    question,
    ...steps.map(({ text }) => text),
    ...failures.flatMap((diagnosis) => [diagnosis.failure?.name, formatDiagnosis(diagnosis)]),
    ...fixes.flatMap((fix) => [formatFix(fix), fix.price, fix.serviceAdvice]),
  ];
}

function getPictureTexts(scenario: Scenario) {
  const { run, draw } = runTo(scenario, 0);
  const { terms } = getWorldOf(scenario);
  return Array.from({ length: scenario.untilMs / 1_000 }).flatMap((_, second) => {
    run.runUntil(second * 1_000_000 + 400_000);
    const { nodes, staticObjects } = draw(LAPTOP, false, { terms }).scene;
    return [...nodes, ...staticObjects].flatMap(({ marks }) => getTexts(marks));
  });
}

function getRunTexts(scenario: Scenario) {
  const world = getWorldOf(scenario);
  const { entries, end, broken } = recordRun(scenario, world);
  const subjects: WhySubject[] = [
    { kind: 'run' },
    ...broken.map(({ id }) => ({ kind: 'promise', id }) as const),
    ...entries
      .filter(({ kind }) => kind === 'started')
      .map(({ address }) => ({ kind: 'address', id: address }) as const),
  ];
  return [
    ...narrate(scenario, world).captions.map(({ text }) => text),
    ...entries.map((entry) => world.describeEntry(entry, end)?.text),
    ...subjects.flatMap((about) => getAnswerTexts(scenario, about)),
    ...getPictureTexts(scenario),
  ];
}

function getControlTexts(scenario: Scenario) {
  const world = getWorldOf(scenario);
  const parameters = getOfferedParameters(world, scenario);
  const choices = parameters.flatMap((parameter) => (parameter.kind === 'choice' ? parameter.choices : []));
  return [
    ...[...parameters, ...choices, ...getStageActions(world, scenario)].flatMap(({ label, sentence }) => [
      label,
      sentence,
    ]),
    ...describeCheckers(world, scenario.parameters).flatMap(({ title, sentence }) => [title, sentence]),
  ];
}

/** The run, and one more for each of its buttons, pressed after 2.5 s. */
function withEachPress(scenario: Scenario): Scenario[] {
  const atMs = 2_500;
  const { view } = runTo(scenario, atMs).run;
  const commands = getStageActions(getWorldOf(scenario), scenario).flatMap(
    (action) => (action.kind === 'press' && action.command(view)) || [],
  );
  const scripts = commands.map((command) => [...scenario.script, { ...command, atMs }].sort((a, b) => a.atMs - b.atMs));
  return [scenario, ...scripts.map((script) => ({ ...scenario, script }))];
}

test('a caption about one side names it once', () => {
  const scenario = withService('busy-scale-in', 'autoScalingGroup');
  const counts = narrate(scenario, getWorldOf(scenario)).captions.map(
    ({ text }) => text.split('Unprotected:').length - 1,
  );
  expect(Math.max(...counts)).toBe(1);
});

test.each([
  ['cold-start', 'cloudRun', { minWorkers: 0, workerStartMs: 9_000 }, 'minimum-instance'],
  ['cached-address', 'serviceDiscovery', { preStopMs: 8_000, gracePeriodMs: 3_000 }, 'outlast-ttl'],
])('%s keeps the advice of %s with %j', (preset, service, changes, fix) => {
  const run = getSideScenario(withService(preset, service), 'first');
  const { failures } = askWhy({ ...run, parameters: { ...run.parameters, ...changes } });
  expect(failures).toMatchObject([{ fixes: [{ id: fix }] }]);
});

test('fewer duplicate likes are not the price of keys', () => {
  const run = getSideScenario(withService('rds-failover', 'rds'), 'first');
  const { failures } = askWhy({ ...run, untilMs: 22_000, script: [...run.script, { atMs: 10_000, do: 'failover' }] });
  expect(failures).toMatchObject([{ fixes: [{ effect: 'No duplicate likes (was 2).' }] }]);
});

test('every service is checked', () => {
  expect(CLOUD_SERVICES.map(({ service }) => service).sort()).toEqual(Object.keys(SERVICE_FACTS).sort());
});

describe.each(CLOUD_SERVICES)('$service', ({ service, preset, failure, fix, setting, bannedWords }) => {
  const sides = SIDES.map((side) => getSideScenario(withService(preset, service), side));
  const [harmed, fixed] = sides as [Scenario, Scenario];

  test('doesn’t change the run', () => {
    const getTrace = (scenario: Scenario) =>
      recordRun(scenario, getWorldOf(scenario)).entries.filter(({ kind }) => kind !== 'jobLost');
    const plain = SIDES.map((side) => getSideScenario(withService(preset, 'none'), side));
    expect(sides.map(getTrace)).toEqual(plain.map(getTrace));
  });

  test('“Why?” names its failure, its fix and only its own setting', () => {
    const { failures } = askWhy(harmed);
    expect(failures).toMatchObject([
      {
        failure: { id: failure, pageId: `${harmed.world}/${failure}` },
        fixes: [{ id: fix, outcome: 'ends', vendorKeys: [], serviceAdvice: expect.stringContaining(setting) }],
      },
    ]);
    expect(failures![0]!.fixes[0]!.code).toBeUndefined();
  });

  test('offers only fixes of the catalogue', () => {
    const { fixes, generalFixes } = getWorldOf(harmed).getService!(harmed.parameters)!;
    const { fixTexts } = getExplanations(harmed.world);
    expect([...Object.keys(fixes), ...generalFixes].filter((id) => !(id in fixTexts))).toEqual([]);
  });

  test('“Why?” names a failure that is not its own', () => {
    const [other, id] =
      harmed.world === 'distribution' ? ['one-slow-worker', 'slow-backend'] : ['lose-a-like-scripted', 'lost-update'];
    const { failures } = askWhy(getSideScenario(withService(other, service), 'first'));
    expect(failures![0]).toMatchObject({ failure: { id }, isOnlyPresent: false });
  });

  test('“Why?” finds nothing on the fixed side', () => {
    expect(askWhy(fixed)).toBeUndefined();
  });

  test('no text has the words of another system', () => {
    const otherSettings = CLOUD_SERVICES.map((other) => other.setting).filter(
      (other) => /[A-Z_]/.test(other) && !setting.includes(other),
    );
    const banned = new RegExp(`\\b(${[...bannedWords, ...OTHER_SYSTEMS, ...otherSettings].join('|')})s?\\b`, 'i');
    const texts = new Set([...sides.flatMap(getControlTexts), ...sides.flatMap(withEachPress).flatMap(getRunTexts)]);
    expect(texts.size).toBeGreaterThan(50);
    expect([...texts].filter((text) => text && banned.test(text))).toEqual([]);
  });
});

test.each(SIDES)(
  'a harm that is not the service’s own gets its cause, but no operator’s action, on the %s side',
  (side) => {
    const run = getSideScenario(withService('slow-start', 'ecs'), side);
    const answer = askWhy({
      ...run,
      script: run.script.toSpliced(1, 0, { atMs: 2_200, do: 'crash', target: 'worker-1' }),
    });
    expect(answer.steps.map(({ text }) => text).join(' ')).toMatch(/crash/);
    expect(answer.failures![0]!.failure?.id).toBe('dead-backend');
    expect(answer.action).toBeUndefined();
  },
);
