import { expect, it } from 'vitest';
import { describeUnusedSettings } from '#engine/simulation/scenarios/unusedSettings.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { runCli } from '../support/runCli.ts';

it('no scenario of the library has a setting without an effect', () => {
  expect(catalogue.presets.flatMap((preset) => describeUnusedSettings(preset, getWorld(preset.world)!) ?? [])).toEqual(
    [],
  );
});

it.each([
  ['lease-stolen', 'assignor=roundRobin', '“Assignor” (assignor) has no effect'],
  ['pending-pod', 'connections=4', '(connections) has no effect'],
  ['naive', 'dispatchBurst=10', '(dispatchBurst) has no effect'],
  ['skip-locked', 'claimTimeoutMs=1000', '(claimTimeoutMs) has no effect'],
])('%s ignores %s, with a note', async (preset, setting, note) => {
  const [plain, changed] = [await runCli(['run', preset]), await runCli(['run', preset, '--set', setting])];
  expect(changed.stderr).toContain(note);
  expect(plain.stderr).toBe('');
});
