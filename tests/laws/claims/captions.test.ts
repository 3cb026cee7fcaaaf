import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { narrate } from '../../../src/analysis/narrate.ts';
import type { Scenario } from '../../../src/simulation/scenarios/types.ts';
import { worldOf } from '../../../src/worlds/index.ts';
import { linesOf } from '../../../src/worlds/told.ts';
import { lawOptions } from '../../support/generated.ts';
import { distributionReadings } from './distribution.ts';
import { FollowedRun } from './followed.ts';
import { leaderElectionReadings } from './leaderElection.ts';
import { isMiscounted } from './miscounted.ts';
import { runsOfPeople } from './people.ts';
import { replicatedQueueReadings } from './replicatedQueue.ts';
import type { Readings } from './truth.ts';
import { workQueueReadings } from './workQueue.ts';

const READINGS: { readonly [world: string]: Readings } = {
  'work-queue': workQueueReadings,
  distribution: distributionReadings,
  'leader-election': leaderElectionReadings,
  'replicated-queue': replicatedQueueReadings,
};

/** The captions of a run that are not so, each with what it claims. */
function falseIn(scenario: Scenario): string[] {
  const run = new FollowedRun(scenario);
  return narrate(scenario, worldOf(scenario.world)!).flatMap(({ text, line, claim, atMs }) => {
    if (claim === undefined) return [];
    const isSo = READINGS[scenario.world]![line]!(claim, run.runUntil(atMs)) && !isMiscounted(text);
    return isSo ? [] : [`${atMs} ms, ${line}: “${text}” ${JSON.stringify(claim)}`];
  });
}

describe.each(Object.keys(linesOf))('captions of %s', (id) => {
  test('each kind of claim has its own reading', () => {
    const kinds = new Set(linesOf[id]!.map((line) => line.id));
    expect(Object.keys(READINGS[id]!).toSorted()).toEqual([...kinds].toSorted());
  });

  test('claim what is so, whatever people do', () => {
    fc.assert(
      fc.property(runsOfPeople(worldOf(id)!), (scenario) => {
        expect(falseIn(scenario)).toEqual([]);
      }),
      lawOptions(40),
    );
  });

  test('tell news in its order and while it is news, at any speed', () => {
    const counting = new Set(linesOf[id]!.filter(({ count }) => count !== undefined).map((line) => line.id));
    fc.assert(
      fc.property(runsOfPeople(worldOf(id)!), fc.constantFrom(0.5, 1, 5, 20), (scenario, factor) => {
        const speed = scenario.speed * factor;
        const news = narrate(scenario, worldOf(id)!, speed).filter(
          ({ line }) => line !== 'watch' && !counting.has(line),
        );
        const times = news.map(({ ofMs }) => ofMs!);
        expect(times).toEqual(times.toSorted((a, b) => a - b));
        // What still holds at the opening is told then.
        const { opensAtMs = 0 } = scenario;
        const lateMs = (atMs: number, ofMs: number): number => (atMs - Math.max(ofMs, opensAtMs)) / speed;
        const late = news.filter(({ atMs, ofMs, line }) => lateMs(atMs, ofMs!) > LATE_MOST_MS && !KEPT.has(line));
        expect(late.map(({ text, atMs, ofMs }) => `${text} (${ofMs} ms, told at ${atMs} ms)`)).toEqual([]);
      }),
      lawOptions(30, 3),
    );
  });
});

/** News grows old; what ended something, and what somebody waits for, is told as soon as there is room. */
const LATE_MOST_MS = 4_600;
const KEPT = new Set(['gap', 'unknown', 'atLast', 'allOver', 'deadLettered', 'full']);
