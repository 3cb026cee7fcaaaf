import { describe, expect, it } from 'vitest';
import { groupWaits } from '#engine/narration/waits.ts';
import { listSteps } from '#page/features/why/scoreSteps.ts';
import { openLink } from '../../../runs/forks/support.ts';
import { openPlayground, type PlaygroundDriver, SETUP_IDS } from '../../../support/playground/driver.ts';
import links from './stepLinks.json' with { type: 'json' };
import { listWaits, readSteps } from './support.ts';

/* The links are moments of free play whose steps once misled. Their expected answers are model-labelled. */

/** The steps, and the groups of waiting work with the typical one first. */
function readGroups(player: PlaygroundDriver, outcomeId?: string) {
  const { question, text } = readSteps(player, outcomeId);
  return { groups: groupWaits(listWaits(player, question.meter)), text };
}

describe('the largest group of waiting work', () => {
  it.each([
    ['backoff', 'retry', /55% chance of failing/],
    ['crashedStore', 'freeWorker', /holds its worker until it times out/],
    ['slowStore', 'freeWorker', /photo store \(4× slower\)/],
    ['frozenAndSlow', 'freeWorker', /1 is frozen/],
    ['slowWorker', 'slowProcess', /stays in its queue/],
    ['lossyQueue', 'freeWorker', /worker waits for a retry’s backoff/],
    ['lossyClient', 'retry', /attempts? by client \d got lost/],
    ['deadConsumer', 'freeWorker', /Only consumer 2 reads/],
    ['forUpdate', 'freeWorker', /FOR UPDATE waits/],
    ['starvingLike', 'retry', /start over/],
    ['deadWebApp', 'stoppedProcess', /wait for the web app/],
    ['assignedTwice', 'freeWorker', /extra copies/],
    ['queuedTwice', 'freeWorker', /lost 20% of the messages.*holds its worker/],
    ['outboxLoad', 'freeWorker', /The worker handles one job at a time/],
  ] as const)('in %s is %s', (name, reason, mechanism) => {
    const { groups, text } = readGroups(openLink(links[name]));
    expect(groups[0]!.reason).toBe(reason);
    expect(text).toMatch(mechanism);
  });

  // Their status lines trace a timeout.
  it.each([
    ['retryStorm', 'freeWorker', /pending attempt.*Retries have added/],
    ['frozenWorker', 'stoppedProcess', /lie unread/],
  ] as const)('behind the wait in %s is %s', (name, reason, mechanism) => {
    const { groups, text } = readGroups(openLink(links[name]), 'oldestWaitMs');
    expect(groups[0]!.reason).toBe(reason);
    expect(text).toMatch(mechanism);
  });

  it('waits for a leader while the lock service is down', () => {
    const { groups, text } = readGroups(openLink(links.noLeader), 'openJobs');
    expect(groups[0]!.reason).toBe('leader');
    expect(text).toMatch(/lock service crashed/);
  });

  it('is blocked behind a poison message', () => {
    const player = openPlayground('sandbox-stream').press('poison-next').wait(20);
    expect(readGroups(player, 'lag').groups[0]!.reason).toBe('blocked');
  });

  it('waits for the visibility timeout after its worker has crashed', () => {
    const player = openPlayground('sandbox-retries');
    player.waitFor(() => player.view.process('worker-1')!.state === 'working.processing');
    const { groups } = readGroups(player.perform({ do: 'crash', target: 'worker-1' }).wait(2), 'open');
    expect(groups).toContainEqual(expect.objectContaining({ reason: 'visibilityTimeout', count: 1 }));
  });
});

it.each([
  ['deadLockService', /still acts as leader, although its lease has run out/, /unfinished/],
  ['longLease', /got lost.*stored the result of job \d+ again/, /lease/],
  ['lostRedirect', /reply of server \d never arrived/, /refused/],
  ['slowNetwork', /round trip to server \d took/, /arrived|timeout/],
  ['autoscaler', /Worker 1 has needed 4 times as long/, /lowered|could not take|got done/],
] as const)('the steps of %s name the mechanism', (name, wanted, unwanted) => {
  const { text } = readSteps(openLink(links[name]));
  expect(text).toMatch(wanted);
  expect(text).not.toMatch(unwanted);
});

it('says that a duplicate’s request is older than the idempotency keys', () => {
  const actions = 'set:delivery=atLeastOnce@900,drop:kind=reply;to=client-1@1000,set:idempotencyKeys=true@1100';
  const player = openLink(`#/play?s=sandbox-exactly-once&r=7&do=${actions}&t=1800&e=6`);
  expect(readSteps(player, 'jobsDoneTwice').text).toMatch(/before idempotency keys were switched on/);
});

it('says no more about an outage if no work waits', () => {
  const player = openPlayground('sandbox-uneven').perform({ do: 'crash', target: 'dispatcher' }).wait(15);
  expect(readSteps(player).texts).toEqual([expect.stringMatching(/crashed/)]);
});

it('counts arrivals and completions only for the meter of the work done', () => {
  const player = openLink(links.slowStore);
  expect(readSteps(player).question.flow).toBeUndefined();
  expect(readSteps(player, 'completions').texts[0]).toMatch(/50 jobs arrived, 16 jobs done/);
});

it.each([
  ['be-the-dispatcher', 10_000, 'oldestWaitMs', /a worker to be picked by hand/],
  ['rebalance-loop', 40_000, 'lag', /repeat their work/],
])('explains a meter of %s after *Keep playing*', (preset, ms, outcomeId, wanted) => {
  expect(readSteps(openLink(`#/play?s=${preset}&t=${ms}`), outcomeId).text).toMatch(wanted);
});

it('says that its steps explain only the latest of the gaps that a meter adds up', () => {
  expect(openLink(links.twoGaps).askWhy()!.question).toMatch(/several gaps/);
});

it('does not credit a takeover to a standby that led only after another', () => {
  expect(readSteps(openLink(links.secondSuccessor)).text).toMatch(/lease expired at the lock service\. Later, /);
});

describe('a fault', () => {
  it('that has ended is not named for a wait that a present one explains', () => {
    expect(readSteps(openLink(links.restartedFollower)).text).not.toMatch(/server 1/);
  });

  it('is not named once its backlog has been worked off', () => {
    const player = openPlayground('sandbox-retries').slide('load', 5).wait(10).slide('load', 0.5).wait(30);
    const { text } = readSteps(player.perform({ do: 'crash', target: 'photo-store' }).wait(30), 'open');
    expect(text).not.toMatch(/Load/);
  });

  it('is named for an overload that retries keep alive', () => {
    const player = openPlayground('sandbox-overload').choose('retry', 'immediate').slide('load', 7).wait(20);
    expect(readSteps(player, 'gaveUp').text).toMatch(/load was set to 7 jobs.*retrying/);
  });
});

it.each(SETUP_IDS)('explains no ordinary wait while %s is healthy', (id) => {
  const player = openPlayground(id, 5);
  for (let count = 0; count < 3; count++)
    expect(readSteps(player.wait(0.7))).toMatchObject({
      question: { isHarm: false, asked: undefined, meter: { kind: 'faults' } },
      texts: [],
    });
});

it.each([18_250, 19_000, 21_000, 26_000])('at %i ms, explains the stale write of a leader that woke at 18 s', (ms) => {
  const actions = 'pause:coordinator-1@8000,resume:coordinator-1@18000';
  const { question, text } = readSteps(openLink(`#/play?s=sandbox-leader&r=7&do=${actions}&t=${ms}&e=7`));
  expect(question).toMatchObject({ asked: { id: 'staleWritesAccepted' }, meter: { kind: 'case' } });
  expect(text).toMatch(/was frozen.*lease expired.*took over.*accepted/);
});

it.each([22_000, 25_000])('at %i ms, traces no lost job if far more clients time out', (ms) => {
  const actions = 'crash:worker-3@8000,set:processingMs=1500@10000';
  const player = openLink(`#/play?s=sandbox-overload&r=7&do=${actions}&t=${ms}&e=7`);
  expect(player.metric('lost')).toBeGreaterThan(0);
  expect(player.metric('gaveUp')).toBeGreaterThan(2 * player.metric('lost'));
  const { question, text } = readSteps(player);
  expect(question).toMatchObject({ asked: { id: 'gaveUp' }, meter: { kind: 'case' } });
  expect(text).toMatch(/Jobs arrived faster/);
  expect(text).not.toMatch(/lost|never arrived/);
});

it('explains Raft’s term by the latest election if no candidate is cut off', () => {
  const { question, text } = readSteps(
    openPlayground('replicated-queue', 3).press('kill-leader').wait(8),
    'highestTerm',
  );
  expect(question.about).toBeUndefined();
  expect(text).toMatch(/crashed.*timed out/);
});

it('shows a step’s background after its text', () => {
  const steps = [{ text: 'A.', entryIds: [1], background: ['B.', 'C.'] }];
  expect(listSteps({} as never, { kind: 'trouble', question: '', steps })).toEqual([
    { text: 'A. B. C.', entryIds: [1] },
  ]);
});
