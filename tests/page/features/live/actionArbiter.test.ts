import { describe, expect, test } from 'vitest';
import type { Command } from '#engine/simulation/kernel/types.ts';
import { getSettingCommands } from '#engine/simulation/scenarios/fixRows.ts';
import { createActionArbiter } from '#page/features/live/actionArbiter.ts';
import { getOtherActors, packActors } from '#page/features/live/actors.ts';
import { createArmRequest, packArmed, unpackArmed } from '#page/features/live/armedButtons.ts';
import { createCaptionSelector } from '#page/features/player/caption/captionSelector.ts';
import { getLoadedPreset, getLoadedWorld, loadCatalogue } from '#page/state/catalogues.ts';
import { getPlayground } from '#page/state/worldModules.ts';
import { LiveSession } from '#runs/live-protocol/liveSession.ts';
import { packGesture, parsePresenterUpdate } from '#runs/live-protocol/messages.ts';
import { createSession } from '#runs/playback/session.ts';

await Promise.all(['replicated-queue', 'shared-state', 'distribution'].map((id) => loadCatalogue(id)));

function openRoom(preset = 'sandbox-raft') {
  const scenario = getLoadedPreset(preset)!;
  const world = getLoadedWorld(scenario.world)!;
  const session = createSession({ world, scenario, getPreset: getLoadedPreset, now: () => 0 });
  const clock = { ms: 0 };
  const arbiter = createActionArbiter(() => clock.ms);
  arbiter.guardPresenter(session);
  session.getState().play();
  const send = (name: string, ...commands: readonly Command[]) =>
    arbiter.performForParticipant(session, packGesture(commands), name);
  return { state: session.getState, clock, send };
}

const target = 'server-2';
const crash = { do: 'crash', target };
const restart = { do: 'restart', target };
const link = (verb: string, from: number, to: number) => ({ do: verb, from: `server-${from}`, to: `server-${to}` });
const fix = getPlayground(getLoadedPreset('sandbox-raft')!).fixes[0]!;

describe.each<[string, readonly Command[], readonly Command[]]>([
  ['Kill', [crash], [restart]],
  ['Freeze', [{ do: 'pause', target }], [{ do: 'resume', target }]],
  ['Slow', [{ do: 'slow', target, factor: 4 }], [{ do: 'slow', target, factor: 1 }]],
  ['a cut link', [link('cut', 1, 2)], [link('mend', 2, 1)]],
  [
    'a switch',
    getSettingCommands({ row: fix, option: fix.options[1]! }, {}),
    getSettingCommands({ row: fix, option: fix.options[0]! }, {}),
  ],
])('after %s', (_, action, reversal) => {
  test('nobody else repeats or reverses it for three seconds', () => {
    const { state, clock, send } = openRoom();
    send('Otter', ...action);
    clock.ms = 2_999;
    const notice = expect.stringMatching(/^Otter .+ a moment ago\.$/);
    for (const commands of [action, reversal]) {
      expect(send('Heron', ...commands)).toEqual({ notice });
      state().performAll(commands);
      expect(state()).toMatchObject({ notice, scenario: { script: action } });
    }
    clock.ms = 3_000;
    expect(send('Heron', ...reversal)).toHaveProperty('deed');
  });

  test('the same person reverses it at once', () => {
    const { state, send } = openRoom();
    state().performAll(action);
    expect(send('Heron', ...reversal)).toEqual({ notice: expect.stringMatching(/^The presenter /) });
    state().performAll(reversal);
    expect(state().scenario.script).toMatchObject([...action, ...reversal]);
  });
});

test('a kill of a role protects the process that it hit', () => {
  const { state, send } = openRoom();
  state().perform({ do: 'crash', target: 'leader' });
  const { view } = state().frame;
  const leader = view.addresses().find((address) => view.process(address)!.status === 'crashed')!;
  expect(send('Heron', { do: 'restart', target: leader })).toEqual({
    notice: 'The presenter killed the leader a moment ago.',
  });
});

test('another target, or a swipe that only overlaps, is no conflict', () => {
  const { send } = openRoom();
  send('Otter', crash);
  send('Otter', link('cut', 1, 2));
  expect(send('Heron', { do: 'crash', target: 'server-3' })).toEqual({ deed: 'Heron killed server 3.' });
  expect(send('Heron', link('cut', 1, 2), link('cut', 3, 4))).toEqual({ deed: 'Heron cut 2 links.' });
});

test('a refusal gives its sender the turn back, once', () => {
  const server = new LiveSession('boot', 0);
  server.updateFromPresenter({ sinceMs: 1, tab: 'screen', isOpen: true });
  const { name } = server.act('id', restart, 0)!;
  const update = JSON.stringify({
    sinceMs: 1,
    tab: 'screen',
    done: 1,
    refusals: [{ number: 1, by: name, notice: 'Too late.' }],
  });
  for (const isTaken of [true, false]) {
    server.updateFromPresenter(parsePresenterUpdate(update)!);
    expect(server.act('id', crash, 1)).toMatchObject({ isTaken });
  }
});

describe.each(['sandbox-raft', 'at-least-once'])('in %s', (preset) => {
  test('a participant cuts and restores the links of a process, and sends a job', () => {
    const { send } = openRoom(preset);
    const links = (verb: string) => [link(verb, 2, 1), link(verb, 3, 2), { do: verb, from: target, to: 'client-1' }];
    expect(send('Otter', ...links('cut'))).toEqual({ deed: 'Otter cut 3 links of server 2.' });
    expect(send('Otter', ...links('mend'))).toEqual({ deed: 'Otter restored 3 links of server 2.' });
    expect(send('Otter', { do: 'submit' })).toEqual({ deed: 'Otter submitted a job.' });
  });

  test('a participant delays and drops a message only while it is in flight', () => {
    const { state, send } = openRoom(preset);
    while (state().frame.view.inFlight().length === 0) state().stepEvent(1);
    state().play();
    const message = state().frame.view.inFlight()[0]!.id;
    expect(send('Otter', { do: 'delay', message, byMs: 100 })).toEqual({
      deed: expect.stringMatching(/^Otter delayed a message from .+ to /),
    });
    expect(send('Otter', { do: 'drop', message })).toHaveProperty('deed');
    expect(send('Heron', { do: 'drop', message })).toHaveProperty('notice');
  });
});

test('the projector names a participant, and says “you” of the action that replaces theirs after Undo', () => {
  const { state, send } = openRoom('at-least-once');
  const getCaption = () => createCaptionSelector(state())(state(), undefined)?.text;
  send('Otter', crash);
  expect(getCaption()).toBe('Otter chose “Kill server 2”.');
  state().undo();
  state().perform({ do: 'crash', target: 'server-3' });
  expect(getCaption()).toBe('You chose “Kill server 3”.');
});

test('a phone attributes all actions but its own to others', () => {
  const { state, send } = openRoom();
  send('Otter', crash);
  send('Heron', link('cut', 1, 3));
  state().perform({ do: 'submit' });
  expect([...getOtherActors(state().scenario, packActors(state()), 'Otter').values()]).toEqual([
    'Heron',
    'The presenter',
  ]);
});

test('a toggling button that two people press stays on', () => {
  const { state, clock, send } = openRoom('sandbox-uneven');
  const button = getPlayground(state().scenario).buttons.find(({ id }) => id === 'break-worker-2')!;
  const breakWorker = button.command(state().frame.view)!;
  expect(send('Otter', breakWorker)).toEqual({ deed: 'Otter pressed “Break worker 2”.' });
  const repair = button.command(state().frame.view)!;
  for (const command of [breakWorker, repair])
    expect(send('Heron', command)).toEqual({ notice: 'Otter pressed “Break worker 2” a moment ago.' });
  clock.ms = 3_000;
  expect(send('Heron', breakWorker)).toHaveProperty('notice');
  expect(send('Heron', repair)).toEqual({ deed: 'Heron pressed “Repair worker 2”.' });
});

describe('a waiting button that a participant has armed', () => {
  const arm = { do: 'arm', button: 'kill-web-app', verb: 'crash' };
  const disarm = { do: 'disarm', button: 'kill-web-app' };

  function openArmedRoom() {
    const room = openRoom('sandbox-outbox');
    room.state().setParameter('arrivalRatePerSecond', 0);
    room.state().advance(10_000);
    expect(room.send('Otter', arm)).toEqual({ deed: 'Otter pressed “Kill the web app”.' });
    return { ...room, button: room.state().armed[0]!.button };
  }

  test('is disarmed only by that participant', () => {
    const { state, send, button } = openArmedRoom();
    const { armed } = parsePresenterUpdate(JSON.stringify({ sinceMs: 1, tab: 'screen', armed: packArmed(state()) }))!;
    const getRequest = (name: string) =>
      createArmRequest({ ...state(), armed: unpackArmed(state(), armed!, name) }, button);
    expect(['Otter', 'Heron'].map(getRequest)).toEqual([disarm, arm]);
    for (const request of [arm, disarm]) expect(send('Heron', request)).toHaveProperty('notice');
    state().toggleArmed(button);
    expect(state().armed).toMatchObject([{ actor: 'Otter' }]);
    expect(send('Otter', disarm)).toHaveProperty('deed');
    expect(state().armed).toEqual([]);
  });

  test('issues its command in their name, and a late press doesn’t reverse it', () => {
    const { state, clock, send } = openArmedRoom();
    clock.ms = 9_000;
    state().advance(9_000);
    expect(packActors(state())).toEqual([['Otter', [state().marks.at(-1)!.atMicros]]]);
    expect(send('Heron', { ...arm, verb: 'restart' })).toEqual({ notice: expect.stringMatching(/^Otter killed /) });
    clock.ms = 12_000;
    for (const request of [arm, disarm, { ...arm, button: {} }])
      expect(send('Otter', request)).toHaveProperty('notice');
    expect(state().frame.view.process('web-app')!.status).toBe('crashed');
  });
});
