import { beforeAll, expect, test } from 'vitest';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { getWrongFixScenario } from '#page/features/lessons/stepRun.ts';
import { playToVerdict } from '#page/features/session/playToVerdict.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { doEachJobOnce } from '#worlds/raft/teaching/choices.ts';
import { duplicateAJob, readAnOldValue, stopTheCluster } from '#worlds/raft/teaching/goals.ts';
import { world } from '#worlds/raft/world.ts';
import type { Press } from '../../../engine/curriculum/support/goalAttempts.ts';
import { getPreset, getPresetWorld } from '../../../engine/curriculum/support/library.ts';
import { playGoal } from '../../../engine/curriculum/support/playGoal.ts';

beforeAll(() => loadCatalogue(world.id));

test.each(['partition-3-2', 'cap-stale', 'cap-consistent'])('%s has its verdict while the network is split', (id) => {
  const preset = getPreset(id);
  const { isRevealed, atMicros } = playToVerdict(getPresetWorld(id), preset);
  expect(isRevealed).toBe(true);
  expect(atMicros).toBeLessThan(msToMicros(preset.script.find((entry) => entry.do === 'heal')!.atMs));
});

test('sending each request once ends with four of six jobs done', () => {
  const [sendOnce] = doEachJobOnce.wrong;
  const scenario = getWrongFixScenario(getPreset('exactly-once'), sendOnce);
  const { metrics } = playToVerdict(getPresetWorld('exactly-once'), scenario, { when: [sendOnce.failsWhen] });
  expect([metrics?.get('effects')?.value, metrics?.get('jobsSubmitted')?.value]).toEqual([4, 6]);
});

test('“Kill a follower” spares the leader, and is disabled when no follower is left', () => {
  const presses = [700, 710, 720, 730, 740].map((atMs): Press => [atMs, 'kill-follower']);
  const { disabled, metrics } = playGoal('kill-two-kill-three', stopTheCluster, presses);
  expect(disabled).toEqual([[740, 'kill-follower']]);
  expect([metrics?.get('serversUp')?.value, metrics?.get('leadersNow')?.value]).toEqual([1, 1]);
});

test('“Lose a request” is disabled until its request is lost', () => {
  const presses = [660, 670, 760].map((atMs): Press => [atMs, 'lose-request']);
  expect(playGoal('at-least-once', duplicateAJob, presses).disabled).toEqual([[670, 'lose-request']]);
});

test('“Write as client 2” is disabled until its write is answered, and then writes a newer value', () => {
  const presses = [950, 960, 1_100].map((atMs): Press => [atMs, 'client-2-writes']);
  const { disabled, metrics } = playGoal('stale-read', readAnOldValue, presses);
  expect(disabled).toEqual([[960, 'client-2-writes']]);
  expect(metrics?.get('lastWrite')?.value).toBe(3);
});
