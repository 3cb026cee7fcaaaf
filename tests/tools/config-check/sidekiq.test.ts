import { expect, test } from 'vitest';
import { runScenario } from '#runs/analysis/run.ts';
import { checkSubject } from '#tools/config-check/checkSubject.ts';
import { findReplayKind } from '#tools/config-check/replayTexts.ts';
import { REPLAY_VERDICTS } from '#tools/config-check/replayVerdicts.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { checkFiles } from './reader/checkFiles.ts';

const ID = 'sidekiq-outlasts-grace';

/** The findings for a pod with a grace period of 30 s. */
function check(command: string, hook: string, jobMs?: number) {
  const lifecycle = hook === '' ? {} : { preStop: { exec: { command: ['sh', '-c', hook] } } };
  const containers = [{ name: 'worker', image: 'shop:1', command: command.split(' '), lifecycle }];
  const pod = JSON.stringify({ kind: 'Pod', spec: { terminationGracePeriodSeconds: 30, containers } });
  const jobs = jobMs === undefined ? undefined : { usualMs: jobMs, longestMs: jobMs };
  return checkSubject(checkFiles(pod).subjects[0]!, jobs).findings;
}

test.each([
  ['sidekiq -t 120', '', true],
  ['sidekiq -t 30', '', true],
  ['sidekiq -t 29', '', false],
  ['sidekiq', '', false],
  ['sidekiq', 'sleep 10', true],
  ['sidekiq', 'sleep 5', true],
  ['sidekiq', 'sleep 4', false],
  ['sidekiq', 'sleep 40', true],
  ['sidekiq', 'kill -TERM 1; sleep 10', false],
  ['sidekiq', 'kill -TSTP 1; sleep 10', true],
  ['sidekiq -t 120', 'kill -TSTP 1; until idle; do sleep 1; done', true],
  ['worker', 'sleep 10', false],
])('%s with the hook %j is killed before its timeout, at any job time: %s', (command, hook, isKilled) => {
  for (const jobMs of [undefined, 10_000, 60_000]) {
    const findings = check(command, hook, jobMs);
    expect(findings.some(({ id }) => id === ID)).toBe(isKilled);
    expect(findings.filter(({ fixes }) => fixes.length === 0)).toEqual([]);
  }
});

test('the fixes leave Sidekiq 5 s to push its jobs back', () => {
  expect(check('sidekiq', 'sleep 10')[0]!.fixes).toMatchObject([
    { key: 'terminationGracePeriodSeconds', value: '40' },
    { key: 'sidekiq -t', value: '15' },
  ]);
});

test.each([
  ['sidekiq -t 120', /is lost, unless .*reliable fetch/, 1],
  ['sidekiq', /starts again/, 0],
])('the finding and the replay of %s agree on the fate of a long job', (command, fate, lost) => {
  const { explanation, scenario } = check(command, '', 60_000).find(({ id }) => id === 'grace-period')!;
  expect(explanation).toMatch(fate);
  const { measures } = runScenario(scenario!, catalogue.worlds.find(({ id }) => id === scenario!.world)!);
  expect(measures.lost).toBe(lost);
  const judge = REPLAY_VERDICTS[findReplayKind(scenario!.title, scenario!.watch)!];
  expect(judge((id) => Number(measures[id] ?? 0)).text).toMatch(fate);
});
