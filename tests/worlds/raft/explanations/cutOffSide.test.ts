import { expect, test } from 'vitest';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { explain } from '#runs/analysis/explain.ts';
import { world } from '#worlds/raft/world.ts';
import { loadCase } from '../../../support/fixes.ts';

function askWhy(link: string) {
  const scenario = loadCase(link);
  const atMicros = msToMicros(scenario.untilMs);
  const [, answer] = explain(scenario, world, { about: { kind: 'run' }, atMicros, knownMicros: atMicros });
  return { steps: answer!.steps.map(({ text }) => text).join(' '), cause: answer!.failures![0]!.cause };
}

test('the steps and the cause name the minority, even if it has all clients', () => {
  const { steps, cause } = askWhy(
    's=sandbox-reads&until=3000&do=partition:server-1~server-2~client-1~client-2/rest@900',
  );
  expect(steps).toContain('servers 1 and 2 could no longer reach');
  expect(cause).toContain('cut off servers 1 and 2');
});

test('an answer doesn’t merge two cut-off sides into a majority', () => {
  const { steps, cause } = askWhy(
    's=sandbox-raft&r=5&until=4000&do=partition:server-1~server-2/server-3~server-4/rest@1000',
  );
  expect(steps).toContain('servers 1 and 2 could no longer reach the others, nor could server 5');
  expect(cause).toContain('in 2 separate groups');
});
