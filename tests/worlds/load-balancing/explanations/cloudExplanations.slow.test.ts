import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { formatAnswer } from '#engine/narration/why.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { withTerms } from '#engine/simulation/scenarios/worldTerms.ts';
import { explain } from '#runs/analysis/explain.ts';
import { toEvidence } from '#runs/analysis/fixes/toEvidence.ts';
import { narrate } from '#runs/analysis/narrate.ts';
import { getExplanations } from '#worlds/registry/explanations.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { findFalseCaptions } from '../../../laws/claims/findFalseCaptions.ts';
import { diagnose, loadCase, summarize } from '../../../support/fixes.ts';
import { lawOptions } from '../../../support/generatedScenario.ts';
import { arbitraryUserInteraction, playUserInteraction } from '../../../support/userInteractions.ts';
import { findWhyProblems } from '../../../support/whyLaw.ts';

const world = getWorld('distribution')!;
const SIDES = ['cold-start', 'slow-start', 'busy-scale-in', 'cached-address'].flatMap((id) => [id, `${id}@second`]);

function getCaptionText(id: string): string {
  const scenario = loadCase(id);
  return narrate(scenario, withTerms(world, scenario))
    .captions.map(({ text }) => text)
    .join(' ');
}

function askWhy(id: string): string {
  const scenario = loadCase(id);
  const atMicros = msToMicros(scenario.untilMs);
  const answers = explain(scenario, withTerms(world, scenario), {
    about: { kind: 'run' },
    atMicros,
    knownMicros: atMicros,
  });
  return formatAnswer([...answers].at(-1)!).join(' ');
}

test.each([
  ['cold-start', /scales to zero.*found no instance running/, /photo/],
  ['slow-start', /still starting.*Task 3 .* replaced.*replaced again/, /learned late|told to stop|restart/],
  ['s=slow-start&set=service:instanceGroup', /VM 3 was recreated/, /replaced|restart/],
  ['s=slow-start&set=service:none', /Worker 3 was restarted/, /learned late/],
  ['busy-scale-in@second', /Instance 3 is busy, so/, /killed/],
  ['cached-address', /still cached.*DNS TTL is over/, /balancer/],
  ['cached-address@second', /shutdown delay/, /preStop|SIGTERM comes/],
])('the captions of %s tell its story', (id, story, wrongWords) => {
  const text = getCaptionText(id);
  expect(text).toMatch(story);
  expect(text).not.toMatch(wrongWords);
});

test.each([
  ['cold-start', /No instance was running.*took 3 s/, /was free/],
  ['slow-start', /Why was task 3 replaced\?.*needs 8 s/, /restart|probe/i],
  ['busy-scale-in', /doesn’t check whether an instance is busy/, /highest/],
  ['s=busy-scale-in&set=service:scaleSet', /VMs with the highest numbers/, /worker/],
  ['cached-address', /DNS cache for 6 s/, /502|balancer|preStop/],
])('“Why?” about %s gives the service’s reason', (id, reason, wrongWords) => {
  const text = askWhy(id);
  expect(text).toMatch(reason);
  expect(text).not.toMatch(wrongWords);
});

test.each(SIDES)('the captions and answers of %s stay true under random actions', async (id) => {
  const preset = loadCase(id);
  expect(findFalseCaptions(preset, narrate(preset, world).captions)).toEqual([]);
  const property = fc.property(arbitraryUserInteraction([preset]), (interaction) => {
    const scenario = playUserInteraction(interaction, world);
    expect(findFalseCaptions(scenario, narrate(scenario, world).captions)).toEqual([]);
    expect(findWhyProblems(interaction, world)).toEqual([]);
  });
  await fc.assert(property, { ...lawOptions(3), endOnFailure: true });
});

describe.each([
  {
    failureId: 'cold-start',
    harmId: 'waitingTimeP95Ms',
    preset: 'cold-start',
    lookalike: 'a longer wait for a paused worker, after the cold start',
    query: 'until=30000&do=submit@10000,pause:worker-1@14500,submit@15000,resume:worker-1@20000',
  },
  {
    failureId: 'slow-start-killed',
    harmId: 'startsKilled',
    preset: 'slow-start',
    lookalike: 'a worker that hangs during its start, and outlasts a long grace period',
    query: 'set=healthGraceMs:10000&do=set:workers=3@2000,pause:worker-3@3000',
  },
  {
    failureId: 'scale-in-kills-busy',
    harmId: 'stopErrors',
    preset: 'busy-scale-in',
    lookalike: 'a worker that somebody removes by hand',
    query: 'set=minWorkers:2&do=set:workers=2@2500',
  },
  {
    failureId: 'stale-dns',
    harmId: 'stopErrors',
    preset: 'cached-address',
    lookalike: 'a load balancer’s routing delay',
    query: 'set=service:none',
  },
])('the detector of $failureId', ({ failureId, harmId, preset, lookalike, query }) => {
  const failure = getExplanations(world.id).failures.find(({ id }) => id === failureId)!;
  const getEvidence = (id: string) => toEvidence(summarize(loadCase(id)));

  test('finds it only without the fix', () => {
    expect(failure.detect(getEvidence(preset), harmId)).toBeDefined();
    expect(failure.detect(getEvidence(`${preset}@second`), harmId)).toBeUndefined();
  });

  test(`ignores ${lookalike}`, () => {
    const evidence = getEvidence(`s=${preset}&${query}`);
    expect(evidence.metric(harmId)).toBeGreaterThan(0);
    expect(failure.detect(evidence, harmId)).toBeUndefined();
  });
});

test('a pool that never has a worker is told to get some', () => {
  const id = 's=one-queue-or-four&set=workers:0';
  expect(askWhy(id)).toMatch(/No worker was running/);
  expect(askWhy(id)).not.toMatch(/NaN|Infinity|∞|undefined/);
  expect(diagnose(loadCase(id))[0]?.fixes[0]?.id).toBe('more-workers');
});
