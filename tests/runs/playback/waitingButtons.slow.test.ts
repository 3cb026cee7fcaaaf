import { describe, expect, test } from 'vitest';
import { performKeyAction } from '#page/features/session/actions.ts';
import { startAgain } from '#page/features/timeline/startAgain.ts';
import { loadCatalogue } from '#page/state/catalogues.ts';
import { getPlaygroundPreset, openPlayground, PlaygroundDriver } from '../../support/playground/driver.ts';

await Promise.all(['shared-state', 'work-queue'].map((id) => loadCatalogue(id)));

const KILL = 'kill-web-app';
const getScript = ({ state }: PlaygroundDriver) => state.scenario.script;

/** Without load, the web app never reaches the moment that its button waits for. */
const openIdleOutbox = () => openPlayground('sandbox-outbox').slide('load', 0).wait(10);

test.each<[preset: string, button: string, harm: string, prepare?: (player: PlaygroundDriver) => void]>([
  ['sandbox-leader', 'pause-leader', 'staleWritesAccepted'],
  ['sandbox-stream', 'kill-consumer', 'duplicates'],
  [
    'sandbox-database',
    'kill-working-app',
    'forgotten',
    (player) => player.choose('claim', 'conditional').slide('apps', 2),
  ],
  ['sandbox-outbox', KILL, 'forgotten'],
  ['sandbox-outbox', 'kill-relay', 'duplicates', (player) => player.choose('send', 'outbox')],
])('in %s, every waiting press of %s causes %s', (preset, button, harm, prepare) => {
  for (const seed of [1, 2, 3, 4, 5])
    for (const second of [4, 4.37, 4.9, 5.55, 6.2, 7.1]) {
      const player = new PlaygroundDriver({ ...getPlaygroundPreset(preset), seed });
      prepare?.(player);
      const before = player.wait(second).metric(harm);
      player.pressAndWait(button);
      if (preset === 'sandbox-outbox') player.wait(5).pressAndWait(button);
      player.state.advance(20_000);
      expect(player.metric(harm), `seed ${seed} at ${second} s`).toBeGreaterThan(before);
    }
});

test('the command lands at the same moment at any frame rate and speed, as one undo step', () => {
  const [first, ...others] = [
    [7, 1],
    [16.7, 0.25],
    [50, 1],
    [500, 16],
  ].map(([frameMs, factor]) => {
    const player = openPlayground('sandbox-outbox').pressAndWait(KILL).wait(1).press(KILL).toggleArmed(KILL);
    expect(player.state.armed).toHaveLength(1);
    player.state.setSpeed(player.state.speed * factor!);
    while (player.state.armed.length > 0) player.state.advance(frameMs!);
    expect(player.session.steps().undone).toHaveLength(3);
    return getScript(player);
  });
  for (const script of others) expect(script).toEqual(first);
});

describe('an armed button', () => {
  test('outlasts other actions, and gives up waiting after 8 s', () => {
    const player = openIdleOutbox().toggleArmed(KILL).slide('job-time', 3_000).wait(7.9);
    expect(player.state.armed).toHaveLength(1);
    expect(getScript(player.wait(0.2)).at(-1)).toMatchObject({ do: 'crash', target: 'web-app' });
    expect(player.state.armed).toEqual([]);
  });

  test('waits for Play in a paused run', () => {
    const player = openIdleOutbox();
    player.state.pause();
    expect(player.toggleArmed(KILL).state.playing).toBe(false);
    player.state.play();
    expect(getScript(player.wait(8.1)).at(-1)).toMatchObject({ do: 'crash', target: 'web-app' });
  });

  test.each<[string, (player: PlaygroundDriver) => void]>([
    ['a second press', (player) => player.toggleArmed(KILL)],
    ['a rewind', ({ state }) => state.seek(state.viewMicros - 1)],
    ['Undo', ({ state }) => state.undo()],
    ['Start again', ({ session }) => startAgain(session)],
    ['another run', ({ state }) => state.open(getPlaygroundPreset('sandbox-counter'))],
  ])('is disarmed by %s', (_, act) => {
    const player = openIdleOutbox().toggleArmed(KILL).wait(1);
    act(player);
    expect(player.state.armed).toEqual([]);
    expect(getScript(player.wait(9)).map((entry) => entry.do)).not.toContain('crash');
  });

  test('doesn’t restart a target that a click has killed meanwhile', () => {
    const player = openIdleOutbox().toggleArmed(KILL).perform({ do: 'crash', target: 'web-app' }).wait(9);
    expect(player.view.process('web-app')!.status).toBe('crashed');
  });
});

test('K presses the set-up’s button, or else the world’s', () => {
  const [outbox, queue] = [openIdleOutbox(), openPlayground('sandbox-retries')];
  for (const { session } of [outbox, queue]) performKeyAction(session, 'K');
  expect(outbox.state.armed).toMatchObject([{ button: { id: KILL } }]);
  expect(getScript(queue)).toMatchObject([{ do: 'crash' }]);
});
