import { describe, expect, test } from 'vitest';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { library as leaderElectionLibrary } from '#worlds/leader-election/library/index.ts';
import { CheckedRun } from '../../../support/checkedRun.ts';
import { measureFailoverTimes } from '../../../support/failoverTimes.ts';
import { testLibrary } from '../../../support/testLibrary.ts';

const byId = (id: string): Scenario => leaderElectionLibrary.find(({ preset }) => preset === id)!;

testLibrary(leaderElectionLibrary);

test('kill-the-coordinator: nobody leads for 4 to 7 seconds, whenever it is killed', () => {
  const gaps = measureFailoverTimes(byId('kill-the-coordinator'), 1_000, 7_000);
  expect(Math.min(...gaps)).toBeGreaterThan(4_000);
  expect(Math.max(...gaps)).toBeLessThan(7_000);
});

test('every scenario opens with coordinator 1 leading with token 33, except for the known cases', () => {
  // In the bully algorithm the highest number leads; two coordinators that can't reach each other both lead.
  const others = { bully: [5, 33], 'different-views': [2, 34] };
  for (const scenario of leaderElectionLibrary) {
    for (const seed of [scenario.seed, 1, 2, 3]) {
      const run = new CheckedRun(scenario, seed).runUntil(scenario.opensAtMs!);
      const expected = others[scenario.preset as keyof typeof others] ?? [1, 33];
      expect([run.metric('leader'), run.metric('token')], scenario.preset).toEqual(expected);
    }
  }
});

describe('the broken rules that the lesson demonstrates', () => {
  const fenced = byId('paused-zombie-fenced');
  const under = (parameters: Scenario['parameters'], script = fenced.script) =>
    new CheckedRun({ ...fenced, script, parameters: { ...fenced.parameters, ...parameters } }).runUntil(fenced.untilMs);

  test('a token that does not rise protects nothing', () => {
    expect(under({ tokenRisesAtGrant: false }).verdict('noStaleWriteAccepted').kind).toBe('broken');
  });

  test('storage that forgets its token accepts a stale write only if the new leader has not written first', () => {
    // The new leader's next write restores the highest token.
    const early = [
      { atMs: 12_300, do: 'crash', target: 'storage' },
      { atMs: 12_400, do: 'restart', target: 'storage' },
    ];
    const [pause, resume] = fenced.script;
    const run = under({ storageRemembersToken: false }, [pause!, ...early, resume!]);
    expect(run.verdict('noStaleWriteAccepted').kind).toBe('kept');
    expect(run.metric('staleWritesRefused')).toBeGreaterThan(0);
  });

  test('comparing the grant’s revision also fences', () => {
    const run = under({ storageChecksTokens: false, storageComparesRevision: true });
    expect(run.verdict('noStaleWriteAccepted').kind).toBe('kept');
    expect(run.metric('staleWritesRefused')).toBeGreaterThan(0);
  });
});

test('with fencing, two leaders duplicate only the writes made before storage saw the higher token', () => {
  const { parameters, ...rest } = byId('two-leaders');
  const under = (storageChecksTokens: boolean) => {
    const scenario = { ...rest, parameters: { ...parameters, storageChecksTokens } };
    return new CheckedRun(scenario).runUntil(rest.untilMs);
  };
  const [fenced, unfenced] = [under(true), under(false)];
  expect(fenced.verdict('noStaleWriteAccepted').kind).toBe('kept');
  expect(fenced.verdict('atMostOneLeader').kind).toBe('broken');
  expect(fenced.verdict('eachJobTakesEffectOnce').kind).toBe('broken');
  expect(fenced.metric('jobsDoneTwice')).toBeLessThan(unfenced.metric('jobsDoneTwice')! / 2);
  // The old leader steps down when its write is refused.
  expect(fenced.metric('splitBrainMs')).toBeLessThan(unfenced.metric('splitBrainMs')! / 2);
});
