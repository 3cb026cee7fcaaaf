import { expect, it } from 'vitest';
import type { WhySubject } from '#engine/narration/why.ts';
import { plainText } from '#engine/narration/wording.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import { explain } from '#runs/analysis/explain.ts';
import { recordRunCached } from '#runs/analysis/recordRunCached.ts';
import { getWorld, readCase } from '../../../../scripts/diagnosis/libraryCases.ts';

/** Asks at the run's end about the last entry of a kind, or else about the whole run. A first result is no harm. */
function ask(query: string, entryKind?: string) {
  const scenario = getSideScenario(readCase(`#/play?s=${query}&e=6`).played, 'first');
  const world = getWorld(scenario);
  const entry = recordRunCached(scenario, world).entries.findLast(
    ({ kind, data }) => kind === entryKind && data.times !== 1,
  );
  const about: WhySubject = entryKind === undefined ? { kind: 'run' } : { kind: 'entry', id: entry!.id };
  const endMicros = msToMicros(scenario.untilMs);
  const [, answer] = explain(scenario, world, { about, atMicros: endMicros, knownMicros: endMicros });
  const { failure, cause, fixes, foldedFixes, rejectedFixes } = answer!.failures![0]!;
  const tried = [...fixes, ...foldedFixes, ...rejectedFixes].map(({ description }) => description).join(' ');
  return { failureId: failure?.id, cause: plainText(cause), tried };
}

const LATE_BREAKER = 'broken-worker&do=set:breakerFailures=3@8000';

it('knows a fix that was switched on before the harm, and doesn’t try it', () => {
  const { cause, tried } = ask(LATE_BREAKER, 'workFailed');
  expect(cause).toContain('The circuit breaker opens after 3 failures');
  expect(cause).toContain('leaves out the jobs that ran with earlier settings');
  expect(tried).not.toContain('Breaker opens after');
});

it('says when a fix was switched on only after the harm began', () => {
  expect(ask(LATE_BREAKER).cause).toContain('“Breaker opens after” was set only at 8 s.');
});

it('offers a fix that was switched off before the harm', () => {
  const query = 'broken-worker&set=breakerFailures:3&do=set:breakerFailures=0@25000';
  const { cause, tried } = ask(query, 'workFailed');
  expect(cause).toContain('There is no circuit breaker.');
  expect(tried).toContain('Breaker opens after');
});

it.each([
  [
    'visibility-too-short&do=set:visibilityTimeoutMs=1000@6000',
    'effectApplied',
    'timeout is 1 s',
    '“Visibility timeout” from 1 s',
  ],
  [
    'sandbox-queue&until=60000&do=set:failureProbability=0.3@5000,set:maxAttempts=2@20000',
    'jobLost',
    'only 2 attempts',
    '“Maximum attempts” from 2',
  ],
  [
    'rebalance-loop&do=set:maxPollIntervalMs=4000@12000',
    'effectApplied',
    'interval is 4 s',
    '“Max poll interval” from 4 s',
  ],
  [
    'sandbox-leader&until=70000&do=set:leaseDurationMs=20000@5000,crash:leader@15000',
    undefined,
    'lease of 20 s',
    '“Lease duration” from 20 s',
  ],
  [
    'sandbox-queue&until=30000&do=set:workers=8@2000,set:arrivalRatePerSecond=12@10000',
    undefined,
    'only 8',
    '“Workers” from 8',
  ],
])('%s is judged by the changed value', (query, entryKind, cause, change) => {
  expect(ask(query, entryKind)).toMatchObject({
    cause: expect.stringContaining(cause),
    tried: expect.stringContaining(change),
  });
});

it('doesn’t blame a failure that was cured before the harm', () => {
  const query =
    'sandbox-database&until=90000&do=set:apps=3@1000,set:arrivalRatePerSecond=1@1000,set:claiming=conditional@30000,set:claimTimeoutMs=500@40000';
  expect(ask(query).failureId).toBe('double-claim');
  expect(ask(query, 'effectApplied').failureId).toBe('claim-too-short');
});

it('judges the aftermath of a gap by the settings that caused the gap', () => {
  expect(ask('split-vote', 'operationRetried').failureId).toBe('split-vote');
});
