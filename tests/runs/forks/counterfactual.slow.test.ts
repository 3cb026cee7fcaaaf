import { expect, it, vi } from 'vitest';
import { Counterfactual } from '#runs/forks/counterfactual/counterfactual.ts';
import { selectEffect } from '#runs/forks/effect.ts';
import { openPlayground } from '../../support/playground/driver.ts';

import { getRun, limitForks, openLink, readCounterfactual, readCounterfactualSentence, readScore } from './support.ts';

const queue = (commands: string, atMs: number) =>
  `#/play?s=sandbox-queue&r=3&until=180000&do=${commands}&t=${atMs}&e=5`;
const FAILURES = 'set:failureProbability=0.5@9000';
const FIXED = `${FAILURES},set:maxAttempts=5@20000`;
const RETRIES = queue(FIXED, 31_000);
const MORE_WORKERS = 'set:arrivalRatePerSecond=4@8000,set:workers=8@16000';
const NO_LOSSES = { outcome: { id: 'lost' }, amount: 0, other: 9 };

it.each([
  ['a fix', RETRIES, { change: { gestures: [{ option: { id: 'backoff' } }] }, gain: NO_LOSSES }],
  [
    'a fix that is taken away',
    queue(`${FAILURES},set:maxAttempts=5@12000,set:maxAttempts=1@20000`, 35_000),
    { cost: { outcome: { id: 'lost' }, amount: 12, other: 0 } },
  ],
  ['an irrelevant fix', queue(`${FAILURES},set:workers=8@20000`, 50_000), { gain: undefined, cost: undefined }],
  [
    'the fix before a switch went on and off',
    queue(`${FIXED},set:idempotent=true@25000,set:idempotent=false@26000`, 31_000),
    { gain: NO_LOSSES },
  ],
  [
    'a fix until a fault of a process that it lacks',
    queue(`${MORE_WORKERS},crash:worker-7@30000`, 40_000),
    { end: { kind: 'process', address: 'worker-7' } },
  ],
  ['a fix for two minutes', queue(FIXED, 150_000), { end: { kind: 'limit' }, gain: { outcome: { id: 'lost' } } }],
])('measures %s', (_, link, expected) => {
  const counterfactual = readCounterfactual(openLink(link))!;
  expect({ ...counterfactual, ...selectEffect(counterfactual.differences) }).toMatchObject(expected);
});

it.each([
  ['before the fix', queue(FIXED, 19_000)],
  [
    'for a repair that another fault has followed',
    queue(`${FAILURES},set:failureProbability=0@15000,crash:worker-1@20000`, 25_000),
  ],
])('has no counterfactual %s', (_, link) => {
  expect(readCounterfactual(openLink(link))).toBeUndefined();
});

it('counts the win from the fix, and keeps the totals on the meter', () => {
  const player = openPlayground('sandbox-leader').pressAndWait('pause-leader');
  player.waitFor(() => player.metric('jobsDoneTwice') === 3);
  expect(player.read().asked!.id).toBe('staleWritesAccepted');
  player.wait(5).flip('fencing').wait(3).pressAndWait('pause-leader').wait(15);
  expect(readCounterfactualSentence(player)).toBe('Fencing tokens have prevented 3 out-of-order writes.');
  const { line, counterfactualLine } = readScore(player).meters.find(
    ({ outcome }) => outcome.id === 'staleWritesAccepted',
  )!;
  expect([line.at(-1)![1], counterfactualLine.at(-1)![1]]).toEqual([3, 6]);
});

it('keeps its work through a rewind and a later fault, but not through an edit of its past', () => {
  const player = openLink(RETRIES);
  const fork = vi.spyOn(player.session.history(), 'fork');
  readCounterfactual(player);
  fork.mockClear();
  readCounterfactual(player.perform({ do: 'crash', target: 'worker-1' }).wait(2));
  player.state.seek(25_000_000);
  readCounterfactual(player);
  expect(fork).not.toHaveBeenCalled();
  readCounterfactual(player.perform({ do: 'crash', target: 'worker-2' }));
  expect(fork).toHaveBeenCalled();
});

it('does no work until it is asked to catch up, and continues an abandoned task', () => {
  const player = openLink(RETRIES);
  const { viewMicros } = player.state;
  const counterfactual = Counterfactual.of(getRun(player), viewMicros)!;
  let slices = 0;
  while (!counterfactual.catchUp(viewMicros).next().done) slices++;
  expect(slices).toBeGreaterThan(20);
  expect(selectEffect(counterfactual.read(viewMicros)!.differences).gain).toMatchObject({ amount: 0, other: 9 });
});

it('kills the counterfactual’s leader when the user kills theirs by its address', () => {
  const player = openPlayground('replicated-queue').flip('pre-vote').wait(3);
  let differentLeaders = 0;
  for (let round = 0; round < 4; round++) {
    const target = `server-${player.metric('leader')}`;
    const { viewMicros } = player.state;
    const before = readCounterfactual(player.perform({ do: 'crash', target }).wait(1))!.counterfactualSamples.findLast(
      ({ atMicros }) => atMicros <= viewMicros,
    )!;
    if (`server-${before.values.get('leader')}` !== target) differentLeaders++;
    expect(readCounterfactual(player)!.counterfactualSamples.at(-1)!.values.get('leadersNow')).toBe(0);
    player.wait(16).perform({ do: 'restart', target }).wait(8);
  }
  expect(differentLeaders).toBeGreaterThan(0);
});

it.each([
  ['worker-7', { kind: 'message' }],
  ['producer-1', undefined],
])('ends at a dropped message only if it lacks it: from %s', (sender, end) => {
  const player = openPlayground('sandbox-queue').flip('workers').wait(1);
  const findMessage = () => player.view.inFlight().find(({ from }) => from === sender);
  player.waitFor(() => findMessage() !== undefined);
  player.perform({ do: 'drop', message: findMessage()!.id }).wait(2);
  expect(readCounterfactual(player)!.end).toEqual(end);
});

it('keeps its result so far at its event limit', () => {
  const { end, samples } = readCounterfactual(limitForks(openLink(RETRIES), 100))!;
  expect(end).toEqual({ kind: 'limit' });
  expect(samples.at(-1)!.atMicros).toBeLessThan(30_000_000);
});

it('is dropped if it throws, and the user’s run goes on', () => {
  const player = openLink(RETRIES);
  vi.spyOn(player.session.history(), 'fork').mockImplementation(() => {
    throw new Error('a bug');
  });
  expect(readCounterfactual(player)).toBeUndefined();
  expect(player.measureRise('completions', 5)).toBeGreaterThan(0);
});

it('names the losses if one fix goes off as another goes on', () => {
  const player = openLink(RETRIES)
    .perform({ do: 'set', parameter: 'maxAttempts', value: 1 })
    .flip('idempotent')
    .wait(20);
  expect(readCounterfactualSentence(player)).toMatch(/made things worse: \d+ lost jobs/);
});
