import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld, worlds } from '#worlds/registry/worlds.ts';
import { lawOptions } from '../../support/generatedScenario.ts';
import { openFirstSide } from '../../support/openLink.ts';
import { findFalseStatements } from './findFalseStatements.ts';
import { EXPECTED_HEADLINES } from './headlines.ts';
import { arbitraryUserRun } from './userRuns.ts';

describe.each(worlds.map(({ id }) => id))('statements about the current state in %s', (id) => {
  test('every headline in the library has expected numbers', () => {
    const used = catalogue.presets.filter(({ world }) => world === id).map(({ headline }) => headline);
    const known = Object.keys(EXPECTED_HEADLINES[id]!);
    expect(used.filter((one) => one !== undefined && !known.includes(one))).toEqual([]);
  });

  test('are true after each event, under random user actions', async () => {
    await fc.assert(
      fc.property(arbitraryUserRun(getWorld(id)!), (scenario) => {
        expect(findFalseStatements(scenario)).toEqual([]);
      }),
      lawOptions(10, 1),
    );
  });
});

test.each([
  [
    'a consumer with leases returns with a wiped disk',
    'lease-stolen&do=crash:consumer-1@8835,wipeDisk:consumer-1@8836,restart:consumer-1@9533',
  ],
  [
    'a static consumer with leases returns',
    'lease-stolen&set=staticMembers:true&do=crash:consumer-1@8835,restart:consumer-1@9533',
  ],
  [
    'a crashed consumer with leases is removed and added again',
    'lease-stolen&until=9000&set=consumers:2&do=crash:consumer-2@5000,set:consumers=1@5100,set:consumers=2@5200',
  ],
  [
    'a Raft client returns with a wiped disk',
    'transfer&r=995&do=crash:client-1@320,wipeDisk:client-1@321,restart:client-1@322',
  ],
  ['a Raft client is removed and added again', 'transfer&do=set:clients=0@320,set:clients=1@322'],
  ['a replaced leader writes with the same fencing token as its successor', 'two-leaders&set=tokenRisesAtGrant:false'],
  ['two leaders have the same fencing token', 'bully&set=tokenRisesAtGrant:false'],
  [
    'a load balancer loses over 100 jobs, whose clients give up',
    'dead-worker&until=12000&set=workers:1,arrivalRatePerSecond:20,itemCount:0,clientTimeoutMs:1000&do=crash:worker-1@100',
  ],
  [
    'a job board loses over 100 jobs',
    'two-leaders&until=9000&set=coordinators:1,arrivalRatePerSecond:20,itemCount:0&do=crash:coordinator-1@1,crash:broker@8000,wipeDisk:broker@8001',
  ],
  [
    'a replaced leader outlives its successor',
    'tune-timeout&do=cut:leader;other-coordinators@0.001,pause:leader;forMs=5000@0.002,crash:broker@1200.091',
  ],
  ['a queue holds a job that is not on its disk yet', 'naive&do=set:diskSyncMs=1@0.001'],
])('the statements about the current state are true if %s', (_, link) => {
  expect(findFalseStatements(openFirstSide(link))).toEqual([]);
});
