import { expect, test } from 'vitest';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { getWorldCards, loadWorldCards } from '#page/features/session/cards/worldCards.ts';
import { readStep } from '#runs/playback/steps.ts';
import { getPreset, openSession } from '../../support/librarySession.ts';

/** The sentences of the notable steps in a run's first 15 s, one per line. */
async function narrate(preset: string, parameters: Scenario['parameters']): Promise<string> {
  const base = getPreset(preset)!;
  const session = openSession({ ...base, parameters: { ...base.parameters, ...parameters } });
  await loadWorldCards(base.world);
  const { stepRules } = getWorldCards(base.world)!;
  session.getState().seek(15_000_000);
  return Array.from({ length: session.getState().frame.eventCount }, (_, index) =>
    readStep(session, stepRules, index + 1),
  )
    .flatMap(({ isNotable, sentences }) => (isNotable ? sentences : []))
    .join('\n');
}

test.each<[string, Scenario['parameters'], RegExp]>([
  ['sandbox-balancer', { dispatchPolicy: 'leastBusy' }, /goes to.*because.*fewer/],
  ['sandbox-balancer', { dispatchPolicy: 'roundRobin' }, /goes to worker 2, because.*worker 2’s turn/],
  ['sandbox-balancer', { openJobsLimit: 1 }, /because.*limit is 1/],
  ['sandbox-balancer', { brokenWorkers: [1], breakerFailures: 2 }, /breaker.*because.*2 failures/],
  ['sandbox-leader', { strategy: 'lease', expiryJudgedBy: 'service' }, /refuses.*because coordinator \d holds/],
  ['sandbox-leader', { strategy: 'lease', expiryJudgedBy: 'standby' }, /grants.*because.*nobody has renewed/],
  ['sandbox-leader', { storageChecksTokens: false }, /accepts.*because.*doesn’t check/],
  ['sandbox-leader', { storageChecksTokens: true }, /accepts.*because.*no higher token/],
  ['sandbox-stream', { key: 'customer' }, /Ada’s record.*because.*key “Ada”/],
  ['sandbox-outbox', {}, /job 1, because.*acknowledged/],
  ['lose-a-like-scripted', { isolation: 'repeatableRead' }, /40001.*because row 1 has changed/],
  ['exponential', {}, /refuses.*because.*outage/],
])('a step of %s with %j gives its reason', async (preset, parameters, reason) => {
  const text = await narrate(preset, parameters);
  expect(text).toMatch(reason);
  expect(text).not.toMatch(/undefined|delete[sd]|: .*: /);
});
