import { expect, it } from 'vitest';
import { tryOffer } from '../../src/forks/help/tryOffer.ts';
import moments from './moments.json' with { type: 'json' };
import { askWhatHelps, limitForks, openLink, readTwin } from './support.ts';

const FAILURES = '#/play?s=sandbox-queue&r=3&do=set:failureProbability=0.5@9000&t=20000&e=6';

// What helps at each moment, and what doesn't, is model-labelled.
it.each(moments)('offers the right moves: $name', ({ hash, helps, never }) => {
  const { titles } = askWhatHelps(openLink(hash));
  if (helps === null) expect(titles).toEqual([]);
  else expect(titles).toContainEqual(expect.stringMatching(helps));
  expect(titles).not.toContainEqual(expect.stringMatching(never));
  expect(titles.length).toBeLessThanOrEqual(2);
});

it('says what happens without a move, and each offer’s gain and price', () => {
  expect(askWhatHelps(openLink(FAILURES)).lines).toEqual([
    'If you do nothing: 25 lost jobs in the next 30 s.',
    'Set “Retries” to “Backoff”. No lost jobs. Price: 36 retries instead of none.',
    'Switch on “Dead-letter queue”. No lost jobs. Price: 25 dead letters instead of none.',
  ]);
});

it('says that an outage goes on, because “no change” would deny its dead letters', () => {
  const player = openLink('#/play?s=sandbox-retries&t=10000&e=6');
  player.press(player.playground.buttons[0]!.id).wait(8);
  expect(askWhatHelps(player).lines[0]).toBe('If you do nothing: it goes on for at least 30 s.');
});

it('inserts an earlier fix before the actions that follow it, and Undo takes it back', () => {
  const player = openLink('#/play?s=sandbox-queue&r=3&do=crash:worker-1@11500.001&t=16500.001&e=6');
  const { scenario, viewMicros } = player.state;
  tryOffer(player.session, askWhatHelps(player).offers[0]!, viewMicros);
  expect(player.state.scenario.script).toEqual([
    { atMs: 8500.002, do: 'set', parameter: 'idempotent', value: true },
    ...scenario.script,
  ]);
  expect(readTwin(player.wait(10))!.gain).toMatchObject({ tally: { id: 'duplicates' }, amount: 0, other: 1 });
  player.state.undo();
  expect(player.state.scenario.script).toEqual(scenario.script);
});

it('offers to take a fix away if nothing else helps, and more gets done without it', () => {
  const player = openLink(
    '#/play?s=sandbox-balancer&set=workers:16,arrivalRatePerSecond:12,openJobsLimit:8&t=20000&e=6',
  );
  expect(askWhatHelps(player, undefined, player.view.parameters).offers).toMatchObject([
    { moves: [{ kind: 'rollback' }] },
  ]);
});

it('drops a trial that reaches its event limit, and offers the others', () => {
  const { titles } = askWhatHelps(limitForks(openLink(FAILURES), 10, /maxAttempts/));
  expect(titles).toEqual(['Switch on “Dead-letter queue”', 'Set “Failure rate” to 0%']);
});

it('says that it doesn’t know if not even the untouched run can be played', () => {
  expect(askWhatHelps(limitForks(openLink(FAILURES), 10)).lines).toEqual([expect.stringMatching(/^We don’t know/)]);
});

it('does not call a cluster stalled that nobody asks', () => {
  const { offers } = askWhatHelps(
    openLink('#/play?s=sandbox-raft&set=workload:nothing&do=partition:leader/rest@900&t=1500&e=6'),
  );
  expect(offers.map(({ isStalled }) => isStalled)).toEqual([false, false]);
});

it('puts the repair that restores a quorum before a fix under which nothing gets done', () => {
  const { offers } = askWhatHelps(
    openLink('#/play?s=sandbox-raft&do=crash:server-1@900,crash:server-2@900,crash:server-3@900&t=1500&e=6'),
  );
  expect(offers).toMatchObject([{ moves: [{ kind: 'repair' }], isStalled: false }, { isStalled: true }]);
});

it('tries an earlier fix before the fault, and not before its repair', () => {
  const player = openLink(
    '#/play?s=sandbox-queue&r=3&do=set:failureProbability=0.5@9000,set:failureProbability=0@29000&t=30000&e=6',
  );
  const [offer] = askWhatHelps(player).offers;
  expect([offer!.samples[0]!.atMicros, offer!.harm.other]).toEqual([6_000_000, player.wait(5).metric('lost')]);
});

it('says that a pause ends, whatever fails by chance', () => {
  const player = openLink(
    '#/play?s=sandbox-queue&r=3&set=maxAttempts:5,failureProbability:0.05&do=pause:broker;forMs=4000@9000&t=10000&e=6',
  );
  expect(askWhatHelps(player).sections[0]!.outlook.kind).toBe('ends');
});

it('does not claim that nothing helps if it had to drop trials', () => {
  expect(askWhatHelps(limitForks(openLink(FAILURES), 10, /set/)).lines).toEqual([
    expect.stringMatching(/we don’t know what helps/),
  ]);
});

it('does not call the failures of a broken worker over because new workers take its jobs for a while', () => {
  const { offers } = askWhatHelps(openLink(moments.at(-1)!.hash));
  expect(offers.filter(({ moves }) => moves[0]!.kind === 'capacity')).toMatchObject([{ endMicros: undefined }]);
});
