import { describe, expect, it } from 'vitest';
import type { Json } from '#engine/simulation/kernel/types.ts';
import { listOptions } from '#engine/simulation/scenarios/fixRows.ts';
import { findHelpGesture, findPlaygroundGesture } from '#page/features/live/playgroundGestures.ts';
import { getNodeActions } from '#page/features/stage/menu/nodeActions.ts';
import { getToolEffect } from '#page/features/stage/tools/tools.ts';
import { getPressCommands } from '#runs/playback/pressCommands.ts';
import { askWhatHelps, readCounterfactual, readScore } from '../../../runs/forks/support.ts';
import { openPlayground, type PlaygroundDriver } from '../../../support/playground/driver.ts';

const set = (parameter: string, value: Json) => ({ do: 'set', parameter, value });

const listRowIds = ({ playground, state, view }: PlaygroundDriver) =>
  playground.fixes.filter((row) => listOptions(row, state.world, view.parameters).length > 0).map(({ id }) => id);

describe('sandbox-queue', () => {
  it('reads one attempt as None, and more as choosing its strategy', () => {
    const player = openPlayground('sandbox-queue');
    expect(player.readOption('retry')).toBe('none');
    expect(readCounterfactual(player.perform(set('maxAttempts', 5)).wait(1))!.change.gestures).toMatchObject([
      { replaced: { id: 'none' }, option: { id: 'backoff' } },
    ]);
  });

  it('allows five attempts, as the released switch did, once retries are chosen', () => {
    const { parameters } = openPlayground('sandbox-queue').choose('retry', 'requeue').view;
    expect(parameters).toMatchObject({ retryStrategy: 'requeue', maxAttempts: 5 });
  });

  it('has a counterfactual for the renewal of its own timeout', () => {
    const player = openPlayground('sandbox-queue').perform(set('heartbeatMs', 1_000)).wait(1);
    expect(readCounterfactual(player)!.change.gestures).toMatchObject([{ option: { id: 'released-renewed' } }]);
  });
});

describe('sandbox-balancer', () => {
  it('keeps load shedding, which its successor shows only while it is on', () => {
    expect(listRowIds(openPlayground('sandbox-balancer'))).toContain('limit');
    const successor = openPlayground('sandbox-uneven');
    expect(listRowIds(successor)).not.toContain('limit');
    expect(listRowIds(successor.perform(set('openJobsLimit', 8)))).toContain('limit');
  });

  it.each([
    [[], 'Break worker 2', [2]],
    [[4], 'Repair worker 4', []],
    [[1, 2, 4], 'Repair 3 workers', []],
  ])('with the broken workers %j, offers “%s”', (broken, label, after) => {
    const player = openPlayground('sandbox-balancer').perform(set('brokenWorkers', broken));
    expect(player.playground.buttons.at(-1)!.getCurrentLabel!(player.view)).toBe(label);
    expect(player.press('break-worker-2').view.parameters.brokenWorkers).toEqual(after);
  });
});

describe('sandbox-retries', () => {
  it('keeps the poison list within its limit', () => {
    const player = openPlayground('sandbox-retries');
    for (let count = 0; count < 51; count++) player.press('poison-job');
    expect(player.view.parameters.poisonItems).toHaveLength(50);
  });

  const poisonTwo = () => openPlayground('sandbox-retries').press('poison-job').press('poison-job').wait(8);
  const redrive = (player: PlaygroundDriver) => player.perform({ do: 'redrive' }).wait(8).metric('deadLetters');

  it('redrives poisoned jobs only after Fix the bug, and can poison again', () => {
    const player = poisonTwo();
    expect(redrive(player)).toBe(2);
    expect(redrive(player.press('fix-bug'))).toBe(0);
    expect(player.press('poison-job').wait(8).metric('deadLetters')).toBe(1);
    expect(redrive(player.press('fix-bug'))).toBe(0);
    expect(player.metric('lost')).toBe(0);
  });

  it('has a redrive button while there are dead letters, which a participant may press too', () => {
    const player = poisonTwo().press('fix-bug');
    const button = player.playground.cleanupButton!;
    const commands = getPressCommands(button, player.view);
    expect(findPlaygroundGesture(player.state, player.playground, commands)?.commands).toEqual([{ do: 'redrive' }]);
    expect(
      player
        .perform(...commands)
        .wait(8)
        .metric('deadLetters'),
    ).toBe(0);
    expect(getPressCommands(button, player.view)).toEqual([]);
  });

  it('names the cure for poison in Why? and its offers', () => {
    const player = poisonTwo();
    expect(JSON.stringify(player.askWhy())).toContain('poison');
    expect(askWhatHelps(player).titles[0]).toBe('Fix the bug and redrive the dead letters');
    player.press('fix-bug').wait(1);
    expect(JSON.stringify(player.askWhy())).toContain('redrive');
    expect(askWhatHelps(player).titles[0]).toBe('Redrive the dead letters');
  });

  it('credits Fix the bug with the jobs that it saves', () => {
    const player = openPlayground('sandbox-retries').press('poison-job').press('poison-job').wait(1);
    const { win } = readScore(player.press('fix-bug').wait(8));
    expect(win).toMatchObject({ kind: 'helped', gain: { outcome: { id: 'deadLetters' }, amount: 0, other: 2 } });
  });

  it('lets a participant try the cure, and poison again', () => {
    const player = poisonTwo();
    const { playground } = player;
    const cure = [set('poisonMended', true), { do: 'redrive' }];
    expect(findHelpGesture(player.state, playground, cure)?.description).toBe(
      'pressed “Fix the bug” and sent dead letters back',
    );
    const commands = getPressCommands(playground.buttons[1]!, player.perform(...cure).view);
    expect(findPlaygroundGesture(player.state, playground, commands)?.commands).toEqual(commands);
  });

  it.each([
    ['running', undefined, 'Kill', 'Start an outage'],
    ['down', { do: 'outage' }, 'Restart', 'End the outage'],
    ['crashed', { do: 'crash', target: 'photo-store' }, 'Restart', 'End the outage'],
    ['frozen', { do: 'pause', target: 'photo-store' }, 'Wake', 'End the outage'],
  ])('gives the tool, the menu and the button one command for a photo store that is %s', (_, fault, verb, label) => {
    const { state, view, playground } = openPlayground('sandbox-retries').perform(fault).wait(1);
    const button = playground.buttons[0]!;
    const command = button.command(view);
    expect(button.getCurrentLabel!(view)).toBe(label);
    expect(getToolEffect('kill', state, 'photo-store')).toEqual({ verb, command });
    const items = getNodeActions(state.world, view, 'photo-store').filter((item) =>
      ['Kill', verb].includes(item.label),
    );
    expect(items.map((item) => item.command)).toEqual([command]);
  });
});

describe('sandbox-overload', () => {
  it('shows the autoscaler’s workers on the slider', () => {
    const player = openPlayground('sandbox-overload').flip('scale').slide('load', 8).wait(15);
    const slider = player.playground.sliders.find(({ id }) => id === 'workers')!;
    expect(player.metric('workersUp')).toBe(8);
    expect(slider.format(player.readSlider('workers')!.value, player.view)).toBe('8 (auto)');
  });

  it('names a storm only while retries outnumber new jobs', () => {
    const player = openPlayground('sandbox-overload').choose('retry', 'immediate').press('stall').wait(15);
    const newJobs = 4 * Number(player.view.parameters.arrivalRatePerSecond);
    expect(player.measureRise('retries', 4)).toBeGreaterThan(newJobs);
    expect(player.read().now).toBe('Retries outnumber new jobs.');
    expect(player.flip('budget').measureRise('retries', 4)).toBeLessThan(newJobs);
    expect(player.read().condition).toBeUndefined();
    expect(player.status).toMatch(/timed out/);
  });

  it('gives retries no credit for putting off the timeouts of an overload', () => {
    const player = openPlayground('sandbox-overload').slide('load', 6).wait(11).choose('retry', 'immediate').wait(6);
    const { win, meters } = readScore(player);
    expect(win?.gain).toBeUndefined();
    expect(meters.find(({ outcome }) => outcome.id === 'queuedAtWorkers')!.gain).toBeLessThan(0);
  });

  it('loses two more jobs to a crashed worker only after its two slots are freed', () => {
    const player = openPlayground('sandbox-overload')
      .choose('limit', 'hold')
      .slide('load', 6)
      .wait(20)
      .press('kill-worker');
    expect([4.75, 3].map((seconds) => player.wait(seconds).metric('lost'))).toEqual([2, 4]);
  });
});

it.each(['sandbox-retries', 'sandbox-uneven', 'sandbox-overload'])(
  '%s takes one job at no load, and a load again',
  (id) => {
    const player = openPlayground(id).slide('load', 0).wait(6);
    expect(player.perform({ do: 'submit' }).measureRise('completions', 6)).toBe(1);
    expect(player.slide('load', 2).measureRise('completions', 6)).toBeGreaterThan(5);
  },
);
