import { setImmediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { createSession } from '#runs/playback/session.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

setFlagsFromString('--expose-gc');
const collectGarbage: () => void = runInNewContext('gc');

test('a session frees its first recording when it starts another', async () => {
  const scenario = catalogue.presets.find(({ preset }) => preset === 'sandbox-retries')!;
  const session = createSession({ world: getWorld(scenario.world)!, scenario, viewMicros: 0, isPlayground: true });
  const first = new WeakRef(session.history());
  session.getState().open({ ...scenario, seed: scenario.seed + 1 }, { isPlayground: true });
  // A weak reference holds its target until the end of its task.
  await setImmediate();
  collectGarbage();
  expect([first.deref() === undefined, session.getState().scenario.seed]).toEqual([true, scenario.seed + 1]);
});
