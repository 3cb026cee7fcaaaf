import { expect, it } from 'vitest';
import { describeMoves } from '#runs/forks/help/moves.ts';
import moments from './moments.json' with { type: 'json' };
import { askStory, askWhatHelps, limitForks, openLink, readScore } from './support.ts';

const FAILURES = '#/play?s=sandbox-queue&r=3&do=set:failureProbability=0.5@9000&t=20000&e=6';

// What helps at each moment, and what doesn't, is model-labelled.
it.each(moments)('offers the right moves: $name', ({ hash, meter, helps, never }) => {
  const { offers } = askWhatHelps(openLink(hash), meter);
  const titles = offers.filter(({ effect }) => effect.gain).map(({ moves }) => describeMoves(moves));
  const cures = () => askStory(openLink(hash), meter).cures.map(({ label }) => label);
  if (helps === null) expect(titles).toEqual([]);
  else expect([...titles, ...cures()]).toContainEqual(expect.stringMatching(helps));
  // A move that does nothing now may still have helped from the start.
  expect(titles).not.toContainEqual(expect.stringMatching(never));
});

it('gives each offer’s gain and cost, and offers to undo the fault', () => {
  const { offers, titles } = askWhatHelps(openLink(FAILURES));
  const lost = openLink(FAILURES).measureRise('lost', 30);
  expect(offers[titles.indexOf('Switch on “Dead-letter queue”')]?.effect).toMatchObject({
    gain: { outcome: { id: 'lost' }, amount: 0, other: lost },
    cost: { outcome: { id: 'deadLetters' }, amount: lost, other: 0 },
  });
  expect(titles).toContain('Set “Failure rate” to 0%');
});

it('offers the outage’s end, and backoff from the start, while an outage causes dead letters', () => {
  const player = openLink('#/play?s=sandbox-retries&t=10000&e=6').press('outage').wait(8);
  expect(askStory(player).cures[0]!.run.script).toContainEqual(expect.objectContaining({ value: 'exponential' }));
  expect(askWhatHelps(player).offers.at(-1)!.moves).toMatchObject([{ kind: 'repair', fault: expect.any(String) }]);
});

it.each([
  ['set:arrivalRatePerSecond=4@8000', 3],
  ['set:arrivalRatePerSecond=4@8000,slow:consumer-1;4@8000', 3],
  ['set:arrivalRatePerSecond=4@8000,crash:consumer-1@8000', 4],
])('never offers more running consumers than partitions: %s', (commands, count) => {
  const { titles } = askWhatHelps(openLink(`#/play?s=sandbox-stream&do=${commands}&t=30000&e=6`), 'lag');
  expect(titles.filter((title) => title.includes('Consumers'))).toEqual([`Set “Consumers” to ${count}`]);
});

it('inserts an earlier fix before the actions that follow it, and Undo takes it back', () => {
  const player = openLink('#/play?s=sandbox-queue&r=3&do=crash:worker-1@11500.001&t=16500.001&e=6');
  const { scenario } = player.state;
  const { script, fixMicros, watchMicros } = askStory(player).cures[0]!.run;
  player.state.tryScript(script, fixMicros, watchMicros);
  player.state.play();
  expect(player.state.scenario.script).toEqual([
    { atMs: 6000.001, do: 'set', parameter: 'idempotent', value: true },
    ...scenario.script,
  ]);
  expect(readScore(player.wait(10)).win!.gain).toMatchObject({ outcome: { id: 'duplicates' }, amount: 0, other: 1 });
  player.state.undo();
  expect(player.state.scenario.script).toEqual(scenario.script);
});

it.each([16_500, 18_000, 25_000])('offers no timeout that only delays a duplicate past the end, at %i ms', (endMs) => {
  const player = openLink(`#/play?s=sandbox-queue&r=3&do=crash:worker-1@11500.001&t=${endMs}&e=6`);
  expect(askStory(player).cures.map(({ fixId }) => [fixId])).toEqual([[expect.stringMatching(/idempot/)]]);
});

it('doesn’t offer to take a fix away, even if more gets done without it', () => {
  const player = openLink(
    '#/play?s=sandbox-balancer&set=workers:16,arrivalRatePerSecond:12,openJobsLimit:8&t=20000&e=6',
  );
  expect(askWhatHelps(player, undefined, player.view.parameters).offers).toEqual([]);
});

it('drops a trial that reaches its event limit, and offers the others', () => {
  const { titles } = askWhatHelps(limitForks(openLink(FAILURES), 10, /maxAttempts/));
  expect(titles).toEqual(['Switch on “Dead-letter queue”', 'Set “Failure rate” to 0%']);
});

it('has no answer if not even the untouched run can be played', () => {
  expect(askWhatHelps(limitForks(openLink(FAILURES), 10)).help).toBeUndefined();
});

it('offers a fix for a stale leader in a cluster that nobody asks', () => {
  const { offers } = askWhatHelps(
    openLink('#/play?s=sandbox-raft&set=workload:nothing&do=partition:leader/rest@900&t=1500&e=6'),
  );
  expect(offers.map(({ moves }) => moves[0]!.kind)).toEqual(['fix', 'repair']);
});

it('offers the repair that restores a quorum, and no fix under which nothing gets done', () => {
  const { offers } = askWhatHelps(
    openLink('#/play?s=sandbox-raft&do=crash:server-1@900,crash:server-2@900,crash:server-3@900&t=1500&e=6'),
  );
  expect(offers).toMatchObject([{ moves: [{ kind: 'repair' }] }]);
});

it('tries an earlier fix before the fault, and not before its repair', () => {
  const player = openLink(
    '#/play?s=sandbox-queue&r=3&do=set:failureProbability=0.5@9000,set:failureProbability=0@29000&t=30000&e=6',
  );
  const { cures, rows } = askStory(player);
  expect([cures[0]!.run.fixMicros, rows[0]!.amount]).toEqual([6_000_001, player.metric('lost')]);
});

it('does not claim that nothing helps if it had to drop trials', () => {
  const { help, lines } = askWhatHelps(limitForks(openLink(FAILURES), 10, /set/));
  expect(help).toMatchObject({ offers: [], hasTroubleAhead: true, isOver: false, isComplete: false });
  expect(lines).toEqual([expect.stringMatching(/too busy/)]);
});
