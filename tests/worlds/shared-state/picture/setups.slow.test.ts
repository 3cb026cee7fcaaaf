import { expect, it } from 'vitest';
import { explain } from '#runs/analysis/explain.ts';
import { toPlayground } from '#runs/playback/playground.ts';
import { createSession } from '#runs/playback/session.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { askStory, askWhatHelps, readScore } from '../../../runs/forks/support.ts';
import { getPlaygroundPreset, openPlayground, PlaygroundDriver } from '../../../support/playground/driver.ts';
import { checkStatus } from '../../../support/playground/statusOracle.ts';

const world = getWorld('shared-state')!;

/** They cover the time between two uploads. */
const MOMENTS = [1, 1.6, 2.2, 2.8, 3.4, 4];

it.each(MOMENTS)('a kill right after the choice of the outbox at %d s harms only the counterfactual', (moment) => {
  const player = openPlayground('sandbox-outbox', moment).choose('send', 'outbox').pressAndWait('kill-web-app').wait(3);
  expect(readScore(player).win!.gain).toMatchObject({ outcome: { id: 'forgotten' }, amount: 0, other: 1 });
});

it('offers the outbox first after a dual write', () => {
  const player = openPlayground('sandbox-outbox').pressAndWait('kill-web-app').wait(1);
  // The web app is still down, so the story is about that unless the meter is asked.
  expect(askStory(player, 'forgotten').cures[0]!.run.script[0]).toMatchObject({
    parameter: 'publishing',
    value: 'outbox',
  });
});

it('names a stopped relay, and does not charge its duplicate to the restart', () => {
  const player = openPlayground('sandbox-outbox').choose('send', 'outbox').pressAndWait('kill-web-app').wait(1);
  player.press('kill-web-app').wait(5).pressAndWait('kill-relay').wait(1);
  expect(checkStatus(player)!.source).toContain('relay');
  expect(player.press('kill-relay').measureRise('duplicates', 15)).toBe(1);
  expect(readScore(player).win).toMatchObject({ kind: 'helped', cost: undefined });
});

it('reads a scenario’s outbox as such, and keeps its relay when the user leaves it', () => {
  const scenario = getPlaygroundPreset('outbox');
  const player = new PlaygroundDriver(toPlayground(scenario, world, 1_000_000, scenario.parameters), 1_000_001);
  expect(player.readOption('send')).toBe('outbox');
  expect(player.choose('send', 'after').wait(10).view.process('relay')?.status).toBe('up');
});

it('starts no relay for a change between the two dual writes', () => {
  expect(openPlayground('sandbox-outbox').choose('send', 'before').wait(1).view.process('relay')).toBeUndefined();
});

it('explains a dual write by the program that ran, although the outbox has been chosen since', () => {
  const player = openPlayground('sandbox-outbox').pressAndWait('kill-web-app').wait(1);
  const forgotten = player.playground.outcomes.find(({ id }) => id === 'forgotten');
  const { steps } = player.askWhy()!;
  expect(player.choose('send', 'outbox').wait(1).askWhy(undefined, forgotten)!.steps).toEqual(steps);
});

it('names an app that a paused one blocks', () => {
  const player = openPlayground('sandbox-counter').choose('update', 'atomic').wait(3).slide('apps', 2).wait(3);
  expect(checkStatus(player.pressAndWait('freeze-holder').wait(3))!.source).toContain('waits for a lock');
});

it.each([
  ['lose-a-like-scripted', false, 'atomic'],
  ['sandbox-counter', true, 'readThenWrite'],
])(
  'a new program in the settings of %s applies from the start only outside a playground',
  (preset, isPlayground, opening) => {
    const session = createSession({
      world,
      scenario: getPlaygroundPreset(preset),
      isPlayground,
      viewMicros: 4_000_000,
      now: () => 0,
    });
    session.getState().setParameter('counting', 'atomic');
    expect(session.getState().scenario.parameters.counting).toBe(opening);
  },
);

it.each([
  ['run-once-container', 'app-1', 'database', 'Container 1'],
  ['run-once-container', 'app-1', 'result-store', 'Container 1'],
  ['sandbox-counter', 'app-1', 'database', 'App 1'],
  ['sandbox-outbox', 'worker', 'broker', 'The worker'],
])('in %s, names the broken link between %s and %s', (preset, from, to, name) => {
  const player = openPlayground(preset, 0.25).perform({ do: 'cut', from, to });
  player.waitFor(() => player.status !== '', 6);
  expect(player.status).toBe(`${name} waits for an answer over a broken link.`);
  checkStatus(player);
  expect(JSON.stringify(player.askWhy()!.steps)).toMatch(/The link between .* broke/);
  expect(askWhatHelps(player).offers.at(-1)).toMatchObject({ moves: [{ kind: 'repair' }] });
  expect(player.perform({ do: 'mend', from, to }).read().condition).toBeUndefined();
});

it('explains a starving like by its conflict, and not by a like that was lost before the fix', () => {
  const player = openPlayground('sandbox-counter').slide('apps', 3).wait(5).flip('isolation');
  player.waitFor(() => player.metric('stuckLikes') > 0);
  expect(player.askWhy({ kind: 'run' })!.steps[0]!.text).toMatch(/^In repeatable read/);
});

it('does not blame the version check for a like that is lost while the apps change over', () => {
  const player = openPlayground('sandbox-counter').choose('update', 'atomic').wait(3).slide('apps', 3).wait(5);
  expect(player.choose('update', 'version').measureRise('lostUpdates', 20)).toBe(1);
  const prices = readScore(player)
    .meters.filter(({ gain }) => gain < 0)
    .map(({ outcome }) => outcome.id);
  expect(prices).toContain('conflicts');
  expect(prices).not.toContain('lostUpdates');
});

it('does not count lost likes as work that a fix gives up', () => {
  const { state } = openPlayground('sandbox-counter').slide('apps', 3).wait(15);
  const question = { about: { kind: 'run' }, atMicros: state.viewMicros, knownMicros: state.viewMicros } as const;
  const answer = [...explain({ ...state.scenario, untilMs: state.viewMicros / 1_000 }, world, question)].at(-1)!;
  const counted = state.frame.metrics.get('likesCounted')!.value;
  expect(JSON.stringify(answer.failures)).toContain(`counted likes (was ${counted})`);
});

it('explains a like that its app abandoned at a scale-in', () => {
  const player = openPlayground('sandbox-counter').slide('apps', 3).wait(5).slide('apps', 1).wait(10);
  expect(player.askWhy({ kind: 'run' })!.steps[0]!.text).toMatch(/number of apps is set to 1/);
});

it('explains a later lost like, and not the one that was abandoned a minute ago', () => {
  const player = openPlayground('sandbox-counter').slide('apps', 3).wait(5).slide('apps', 2).wait(65);
  expect(player.metric('stuckLikes')).toBe(1);
  expect(player.askWhy({ kind: 'run' })!.question).toBe('Why was a like lost?');
});
