import { expect, test } from 'vitest';
import type { Answer, Question } from '#engine/narration/why.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { explain } from '#runs/analysis/explain.ts';
import { addHindsight } from '#runs/analysis/hindsight.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { getFixReport, loadCase } from '../../support/fixes.ts';

/** By default, it asks about the whole run at its end. */
function ask(scenario: Scenario, changes: Partial<Question> = {}): Answer {
  const world = getWorld(scenario.world)!;
  const endMicros = msToMicros(scenario.untilMs);
  const question: Question = { about: { kind: 'run' }, atMicros: endMicros, knownMicros: endMicros, ...changes };
  return addHindsight([...explain(scenario, world, question)].at(-1)!, scenario, world, question);
}

test('an answer about a run has the same operator’s actions as its list of fixes', () => {
  const scenario = loadCase('paused-zombie');
  const { pastActions } = ask(scenario);
  expect(pastActions).not.toEqual([]);
  expect(pastActions).toEqual(getFixReport(scenario).actions);
});

test.for([
  { id: 'one-is-not-enough', about: { kind: 'job', id: 7 }, failureId: 'backlog' },
  { id: 'defaults-sqs', about: { kind: 'run', entryKind: 'visibilityExpired' }, failureId: 'visibility-too-short' },
  { id: 'disk-hangs', about: { kind: 'address', id: 'client-1' }, failureId: 'gray-failure' },
] as const)('in $id, a case gets the run’s fixes only if it stands for the run', ({ id, about, failureId }) => {
  expect(ask(loadCase(id), { about }).failures).toBeUndefined();
  const [first] = ask(loadCase(id), { about, standsForRun: true }).failures!;
  expect(first!.failure?.id).toBe(failureId);
  expect(first!.fixes).not.toEqual([]);
});

test('a run that follows a rule gets the reason why no change can be tried', () => {
  const scenario: Scenario = { ...loadCase('one-is-not-enough'), rule: { name: 'afterFailure', decisions: [] } };
  const { failures, pastActions } = ask(scenario);
  expect(failures).toMatchObject([{ failure: undefined, fixes: [] }]);
  expect(failures).toEqual(getFixReport(scenario).failures);
  expect(pastActions).toBeUndefined();
});
