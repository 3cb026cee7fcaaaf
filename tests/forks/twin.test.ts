import { expect, it, vi } from 'vitest';
import { getTallies, getTallyId } from '../../src/forks/tallies.ts';
import { Twin } from '../../src/forks/twin/twin.ts';
import { openPlayground, SETUP_IDS } from '../support/playground/driver.ts';
import sentences from './sentences.json' with { type: 'json' };
import { getRun, limitForks, openLink, readTwin, readTwinSentence } from './support.ts';

const RETRIES = sentences[0]!.hash;

it.each(sentences)('words the twin: $name', ({ hash, sentence }) => {
  expect(readTwinSentence(openLink(hash))).toBe(sentence ?? undefined);
});

it.each(SETUP_IDS)('has a tally for every alarm, aim and price of %s', (preset) => {
  const player = openPlayground(preset);
  const ids = getTallies(getRun(player)).map(({ id }) => id);
  const { alarms, fixes } = player.playground;
  const [levels, others] = [true, false].map((isLevel) =>
    alarms.filter(({ when, tally }) => (when?.kind === 'atLeast' && !tally) === isLevel),
  );
  expect([...player.state.frame.metrics.keys()]).toEqual(expect.arrayContaining(levels!.map(getTallyId)));
  expect(ids).toEqual(expect.arrayContaining(others!.map(getTallyId)));
  expect(ids).toEqual(
    expect.arrayContaining(
      fixes.flatMap(({ options }) =>
        options.flatMap(({ aims = [], price }) => (typeof price === 'string' ? [...aims, price] : aims)),
      ),
    ),
  );
});

it('has no twin for a value that the panel cannot name', () => {
  const player = openLink(RETRIES).perform({ do: 'set', parameter: 'workers', value: 5 }).wait(1);
  expect(readTwin(player)).toBeUndefined();
});

it('keeps its work through a rewind and a later fault, but not through an edit of its past', () => {
  const player = openLink(RETRIES);
  const fork = vi.spyOn(player.session.history(), 'fork');
  readTwin(player);
  readTwin(player.perform({ do: 'crash', target: 'worker-1' }).wait(2));
  player.state.seek(25_000_000);
  readTwin(player);
  expect(fork).toHaveBeenCalledTimes(1);
  readTwin(player.perform({ do: 'crash', target: 'worker-2' }));
  expect(fork).toHaveBeenCalledTimes(2);
});

it('does no work until it is asked to catch up, and continues an abandoned task', () => {
  const player = openLink(RETRIES);
  const { viewMicros } = player.state;
  const twin = Twin.of(getRun(player), viewMicros)!;
  let slices = 0;
  while (!twin.catchUp(viewMicros).next().done) slices++;
  expect(slices).toBeGreaterThan(20);
  expect(twin.read(viewMicros)!.gain).toMatchObject({ amount: 0, other: 9 });
});

it('kills the twin’s leader when the user kills theirs by its address', () => {
  const player = openPlayground('replicated-queue').flip('pre-vote').wait(3);
  let differentLeaders = 0;
  for (let round = 0; round < 4; round++) {
    const target = `server-${player.metric('leader')}`;
    if (readTwin(player)!.twinSamples.at(-1)!.values.get('leader') !== player.metric('leader')) differentLeaders++;
    player.perform({ do: 'crash', target }).wait(1);
    expect(readTwin(player)!.twinSamples.at(-1)!.values.get('leadersNow')).toBe(0);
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
  expect(readTwin(player)!.end).toEqual(end);
});

it('keeps its result so far at its event limit', () => {
  const { end, samples } = readTwin(limitForks(openLink(RETRIES), 100))!;
  expect(end).toEqual({ kind: 'limit' });
  expect(samples.at(-1)!.atMicros).toBeLessThan(30_000_000);
});

it('is dropped if it throws, and the user’s run goes on', () => {
  const player = openLink(RETRIES);
  vi.spyOn(player.session.history(), 'fork').mockImplementation(() => {
    throw new Error('a bug');
  });
  expect(readTwin(player)).toBeUndefined();
  expect(player.measureRise('completions', 5)).toBeGreaterThan(0);
});

it('leads with the losses if one fix goes off as another goes on', () => {
  const player = openLink(RETRIES)
    .perform({ do: 'set', parameter: 'maxAttempts', value: 1 })
    .flip('idempotent')
    .wait(20);
  expect(readTwinSentence(player)).toMatch(/: \d+ lost jobs instead of/);
});
