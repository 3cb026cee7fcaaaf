import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Scenario } from '../../../src/simulation/scenarios/types.ts';
import { worldOf, worlds } from '../../../src/worlds/index.ts';
import { lawOptions } from '../../support/generated.ts';
import { distributionPromises } from './verdicts/distribution.ts';
import { libraryOf, runsOfEitherSide } from './verdicts/eitherSide.ts';
import { eventByEvent } from './verdicts/eventByEvent.ts';
import { leaderElectionPromises } from './verdicts/leaderElection.ts';
import { raftWithLongFaults } from './verdicts/longFaults.ts';
import type { Promises } from './verdicts/reading.ts';
import { replicatedQueuePromises } from './verdicts/replicatedQueue.ts';
import { raftWithoutRules } from './verdicts/withoutRules.ts';
import { workQueuePromises } from './verdicts/workQueue.ts';

const PROMISES: { readonly [world: string]: Promises } = {
  'work-queue': workQueuePromises,
  distribution: distributionPromises,
  'leader-election': leaderElectionPromises,
  'replicated-queue': replicatedQueuePromises,
};

/** With a slider, somebody can make a run as long as ten others: it is followed for so many events. */
const MOST_EVENTS = 3_000;

/** Where watchers and readings first differ about a run. */
function differences(scenario: Scenario): readonly string[] {
  const { id: world, watchers } = worldOf(scenario.world)!;
  const looks = new Map(watchers.map(({ id }) => [id, PROMISES[world]![id]!()]));
  const readings = new Map<string, boolean | undefined>(watchers.map(({ id }) => [id, false]));
  const found: string[] = [];
  for (const { truth, news, simulation } of eventByEvent(scenario)) {
    const ending = { atMicros: simulation.nowMicros, view: simulation.view };
    for (const { id, verdict } of watchers) {
      const isBroken = readings.get(id) === true || looks.get(id)!(truth, news);
      if (isBroken !== false) readings.set(id, isBroken);
      const right = readings.get(id);
      const said = verdict(simulation.foldState(id), ending);
      // Who can't tell contradicts nobody.
      if (right === undefined || said.kind === 'unknown' || right === (said.kind === 'broken')) continue;
      const is = right ? 'broken' : 'not broken';
      found.push(`${truth.nowMs} ms, ${id}: it is ${is}, and the verdict is ${JSON.stringify(said)}`);
    }
    if (found.length > 0 || simulation.eventCount >= MOST_EVENTS) break;
  }
  return found;
}

describe.each(worlds.map(({ id }) => id))('the verdicts on the promises of %s', (id) => {
  const world = worldOf(id)!;

  test('each have a reading of their own', () => {
    expect(Object.keys(PROMISES[id]!).toSorted()).toEqual(world.watchers.map((watcher) => watcher.id).toSorted());
  });

  test('are right after each event, whatever people do', () => {
    fc.assert(
      fc.property(runsOfEitherSide(world), (scenario) => {
        expect(differences(scenario)).toEqual([]);
      }),
      lawOptions(10, 1),
    );
  });

  test('are right in the library', () => {
    for (const scenario of libraryOf(world)) expect(differences(scenario), scenario.title).toEqual([]);
  });
});

test.each([
  ['lacks some of its rules', raftWithoutRules, 12],
  ['has few faults that last long', raftWithLongFaults, 10],
])('the verdicts on Raft are right where it %s', (_, runs, count) => {
  fc.assert(
    fc.property(runs, (scenario) => {
      expect(differences(scenario)).toEqual([]);
    }),
    lawOptions(count, 1),
  );
});
