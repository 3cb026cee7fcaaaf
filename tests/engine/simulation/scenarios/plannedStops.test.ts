import { describe, expect, test } from 'vitest';
import { formatCommand } from '#engine/simulation/scenarios/formatCommand.ts';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import { writeLink } from '#engine/simulation/scenarios/linkPacking.ts';
import { readScenarioText } from '#engine/simulation/scenarios/scenarioFile.ts';
import type { Checked } from '#engine/simulation/scenarios/types.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

const readFile = (preset: string, script: readonly object[]) =>
  readScenarioText(JSON.stringify({ format: 1, preset, seed: 1, script }), catalogue);

function unwrap<T>(checked: Checked<T>): T {
  if (!checked.ok) throw new Error(checked.problem.sentence);
  return checked.value;
}

const SCRIPT = [
  { atMs: 1_000, do: 'terminate', target: 'worker-1', forMs: 2_500 },
  { atMs: 2_000, do: 'deploy' },
  { atMs: 3_000, do: 'deploy', downMs: 0, gapMs: 500 },
  { atMs: 4_000, do: 'terminate', target: 'any-worker' },
];

describe('links', () => {
  test.each([
    [3, '&do=terminate:worker-1;forMs=2500@1000,deploy@2000,deploy:downMs=0;gapMs=500@3000&'],
    [4, '&d=1.'],
  ])('%i planned stops survive a link with %s', (count, part) => {
    const script = SCRIPT.slice(0, count);
    const link = writeLink(unwrap(readFile('full-house', script)), {}, catalogue);
    expect(link).toContain(part);
    expect(unwrap(readLink(link, catalogue)).scenario.script).toEqual(script);
  });
});

test.each([
  [
    'naive',
    { do: 'terminate', target: 'broker' },
    'target is "broker": expected a worker, such as worker-1 or any-worker',
  ],
  ['naive', { do: 'terminate', target: 'any-producer' }, 'target is "any-producer": expected a worker'],
  ['naive', { do: 'terminate' }, 'target is missing: expected a worker'],
  ['naive', { do: 'terminate', target: 'worker' }, 'Did you mean worker-1?'],
  ['naive', { do: 'terminate', target: 'worker-1', forMs: 0 }, 'forMs is 0: expected a number from 0.001 to 86400000'],
  ['naive', { do: 'deploy', downMs: -1 }, 'downMs is -1: expected a number from 0 to 86400000'],
  ['naive', { do: 'deploy', target: 'worker-1' }, '(deploy) has the unknown key "target"'],
  ['kill-the-leader', { do: 'deploy' }, 'replicated-queue has no pool'],
  ['kill-the-leader', { do: 'terminate', target: 'server-1' }, 'replicated-queue has no pool'],
])('in %s, %o is refused', (preset, command, sentence) => {
  expect(() => unwrap(readFile(preset, [{ atMs: 100, ...command }]))).toThrow(sentence);
});

test('planned stops have short labels', () => {
  expect(SCRIPT.map(({ atMs: _, ...command }) => formatCommand(command, getWorld('work-queue')!))).toEqual([
    'Stop (SIGTERM): worker 1 for 2.5 s',
    'Deploy',
    'Deploy: each stopped for 0 s, 500 ms apart',
    'Stop (SIGTERM): any worker',
  ]);
});
