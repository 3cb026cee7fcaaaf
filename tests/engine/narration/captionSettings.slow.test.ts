import { expect, test } from 'vitest';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import { narrate } from '#runs/analysis/narrate.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

/* A caption that names a behaviour follows the setting for it. */

function tell(input: object): string {
  const checked = checkScenario({ format: 1, seed: 1, untilMs: 12_000, ...input }, catalogue);
  if (!checked.ok) throw new Error(checked.problem.sentence);
  const { captions } = narrate(checked.value, getWorld(checked.value.world)!);
  return captions.map(({ text }) => text).join(' ');
}

// client-go releases only with `ReleaseOnCancel`: `renew` in tools/leaderelection/leaderelection.go.
test.each([
  { strategy: 'lease', releasesOnStop: true, says: 'shuts down, and releases the lease first.' },
  { strategy: 'lease', releasesOnStop: false, says: 'shuts down without releasing the lease.' },
  { strategy: 'session', releasesOnStop: true, says: 'shuts down, and releases the lock first.' },
  { strategy: 'session', releasesOnStop: false, says: 'shuts down without releasing the lock.' },
  { strategy: 'bully', releasesOnStop: true, says: 'shuts down.' },
])('with $strategy and releasesOnStop=$releasesOnStop, the leader $says', ({ says, ...parameters }) => {
  const script = [{ atMs: 8_000, do: 'stop', target: 'leader' }];
  expect(tell({ world: 'leader-election', parameters, script })).toContain(says);
});

test.each([
  { failAfterMs: 200, says: 'after 200 ms.' },
  { failAfterMs: 4_000, says: 'after 4 s.' },
])('a broken worker fails its job $says', ({ failAfterMs, says }) => {
  expect(tell({ world: 'distribution', parameters: { brokenWorkers: [1], failAfterMs } })).toContain(says);
});
