import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { getWorld, worlds } from '#worlds/registry/worlds.ts';
import { lawOptions } from '../../support/generatedScenario.ts';
import { arbitraryStreamsChaos } from '../../support/streamsChaos.ts';
import { distributionOracles } from './verdicts/distribution.ts';
import { arbitraryUserRunOfAnySide, getLibrarySides } from './verdicts/eitherSide.ts';
import { eventByEvent } from './verdicts/eventByEvent.ts';
import { leaderElectionOracles } from './verdicts/leaderElection.ts';
import { raftWithLongFaults } from './verdicts/longFaults.ts';
import type { InvariantOracles } from './verdicts/oracle.ts';
import { replicatedQueueOracles } from './verdicts/replicatedQueue.ts';
import { sharedStateOracles } from './verdicts/sharedState.ts';
import { streamsOracles } from './verdicts/streams.ts';
import { webAppOracles } from './verdicts/webApp.ts';
import { raftWithoutRules } from './verdicts/withoutRules.ts';
import { workQueueOracles } from './verdicts/workQueue.ts';

const ORACLES: { readonly [world: string]: InvariantOracles } = {
  'work-queue': workQueueOracles,
  distribution: distributionOracles,
  'leader-election': leaderElectionOracles,
  'replicated-queue': replicatedQueueOracles,
  streams: streamsOracles,
  'shared-state': sharedStateOracles,
  'web-app': webAppOracles,
};

/** A slider can make a run ten times as busy, so stop after this many events. */
const MAX_EVENTS = 3_000;

/** The first disagreements between the checkers and the oracles in a run. */
function findDisagreements(scenario: Scenario): readonly string[] {
  const { id: world, checkers } = getWorld(scenario.world)!;
  const oracles = new Map(checkers.map(({ id }) => [id, ORACLES[world]![id]!()]));
  const violated = new Map<string, boolean | undefined>(checkers.map(({ id }) => [id, false]));
  const found: string[] = [];
  for (const { truth, news, simulation } of eventByEvent(scenario)) {
    const ending = { atMicros: simulation.nowMicros, view: simulation.view };
    for (const { id, verdict } of checkers) {
      const isBroken = violated.get(id) === true || oracles.get(id)!(truth, news);
      if (isBroken !== false) violated.set(id, isBroken);
      const expected = violated.get(id);
      const actual = verdict(simulation.foldState(id), ending);
      // An undecided oracle or checker contradicts nothing.
      if (expected === undefined || actual.kind === 'unknown' || expected === (actual.kind === 'broken')) continue;
      const is = expected ? 'broken' : 'not broken';
      found.push(`${truth.nowMs} ms, ${id}: it is ${is}, and the verdict is ${JSON.stringify(actual)}`);
    }
    if (found.length > 0 || simulation.eventCount >= MAX_EVENTS) break;
  }
  return found;
}

describe.each(worlds.map(({ id }) => id))('the invariant verdicts of %s', (id) => {
  const world = getWorld(id)!;

  test('each have an independent oracle', () => {
    expect(Object.keys(ORACLES[id]!).toSorted()).toEqual(world.checkers.map((checker) => checker.id).toSorted());
  });

  test('match the oracles after each event, under random user actions', async () => {
    await fc.assert(
      fc.property(arbitraryUserRunOfAnySide(world), (scenario) => {
        expect(findDisagreements(scenario)).toEqual([]);
      }),
      lawOptions(10, 1),
    );
  });

  test('match the oracles in all library scenarios', () => {
    for (const scenario of getLibrarySides(world)) expect(findDisagreements(scenario), scenario.title).toEqual([]);
  });
});

test.each([
  ['Raft lacks some of its rules', raftWithoutRules, 12],
  ['Raft has few faults that last long', raftWithLongFaults, 10],
  ['a consumer group has many faults', arbitraryStreamsChaos(), 25],
])('the verdicts match the oracles when %s', async (_, runs, count) => {
  await fc.assert(
    fc.property(runs, (scenario) => {
      expect(findDisagreements(scenario)).toEqual([]);
    }),
    lawOptions(count, 1),
  );
});
