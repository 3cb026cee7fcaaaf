import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { formatAnswer } from '#engine/narration/why.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { createScenario } from '../support/askWhy.ts';
import { lawOptions } from '../support/generatedScenario.ts';
import { arbitraryOverlappingFaults, askEverything } from '../support/overlappingFaults.ts';
import { runUpTo } from '../support/whyParsing.ts';
import { findFalseClaims } from '../support/whyVerifiers.ts';

const WORLDS = ['leader-election', 'replicated-queue'] as const;

/** Every fault of these runs is in the trace, so there is always a cause to name. */
function expectCauses(answers: ReturnType<typeof askEverything>): void {
  const texts = answers.map(({ answer }) => formatAnswer(answer).join(' '));
  expect(texts.length).toBeGreaterThan(0);
  expect(texts.filter((text) => text.includes('doesn’t show'))).toEqual([]);
}

it.each(WORLDS)('%s: no answer about overlapping faults says that the run doesn’t show the cause', async (worldId) => {
  const property = fc.property(arbitraryOverlappingFaults(worldId), (scenario) => {
    expectCauses(askEverything(scenario));
  });
  await fc.assert(property, { ...lawOptions(60, 410), endOnFailure: true });
});

it.each(WORLDS)('%s: the answers about gaps and processes are true under overlapping faults', async (worldId) => {
  const property = fc.property(arbitraryOverlappingFaults(worldId), (scenario) => {
    const end = runUpTo(scenario, getWorld(worldId)!, scenario.untilMs * 1_000);
    const answers = askEverything(scenario);
    expectCauses(answers);
    const asked = answers.filter(({ about }) => about.kind === 'noLeader' || about.kind === 'address');
    expect(asked.flatMap(({ answer }) => findFalseClaims(answer, end))).toEqual([]);
  });
  await fc.assert(property, { ...lawOptions(40, 411), endOnFailure: true });
});

it.each([
  {
    name: 'a slowdown that is repeated shortly before the deadline',
    scenario: createScenario(
      'leader-election',
      { strategy: 'lockDelay', coordinators: 2 },
      [
        { atMs: 11_100, do: 'slow', target: 'lock-service', factor: 1_500 },
        { atMs: 11_700, do: 'slow', target: 'lock-service', factor: 1_500 },
      ],
      503,
    ),
    cause: /slow at 11\.1\ss/,
  },
  {
    name: 'a standby’s clock that is too fast for any answer',
    scenario: createScenario(
      'leader-election',
      { strategy: 'session', coordinators: 2 },
      [
        { atMs: 11_400, do: 'skew', target: 'coordinator-2', ratePpm: 5_000_000 },
        { atMs: 12_600, do: 'crash', target: 'coordinator-1' },
      ],
      232,
    ),
    cause: /clock of coordinator 2/,
  },
])('leader-election: a gap is explained by $name', ({ scenario, cause }) => {
  const untilMs = 48_000;
  const answers = askEverything({ ...scenario, untilMs });
  expectCauses(answers);
  const { answer } = answers.findLast(({ about }) => about.kind === 'noLeader')!;
  expect(formatAnswer(answer).join(' ')).toMatch(cause);
  expect(findFalseClaims(answer, runUpTo(scenario, getWorld(scenario.world)!, untilMs * 1_000))).toEqual([]);
});
