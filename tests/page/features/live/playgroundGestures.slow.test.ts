import { describe, expect, test } from 'vitest';
import type { Command } from '#engine/simulation/kernel/types.ts';
import {
  type FixRow,
  type FixSetting,
  getSettingCommands,
  listOtherSettings,
  readOption,
} from '#engine/simulation/scenarios/fixRows.ts';
import { readSlider } from '#engine/simulation/scenarios/sliders.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { createActionArbiter } from '#page/features/live/actionArbiter.ts';
import { performParticipantAction } from '#page/features/live/participantActions.ts';
import { findPlaygroundGesture } from '#page/features/live/playgroundGestures.ts';
import { getRestoreCommands, getToolEffect } from '#page/features/stage/tools/tools.ts';
import { getLoadedPreset, getLoadedWorld, loadCatalogue } from '#page/state/catalogues.ts';
import { createVerifiedLink } from '#page/state/links.ts';
import { getPlayground } from '#page/state/worldModules.ts';
import { isSameRow, listMoves } from '#runs/forks/help/moves.ts';
import { packGesture } from '#runs/live-protocol/messages.ts';
import { PLAYGROUND_RESTARTED } from '#runs/playback/restart.ts';
import { createSession, type Session } from '#runs/playback/session.ts';
import { PLAYGROUNDS } from '#worlds/registry/playgrounds.ts';
import { getWorldIdOfPreset } from '#worlds/registry/worldIndex.ts';

async function openPlayground(name: string, change: Partial<Scenario> = {}): Promise<Session> {
  const id = `sandbox-${name}`;
  await loadCatalogue(getWorldIdOfPreset(id)!);
  const scenario = { ...getLoadedPreset(id)!, ...change };
  const world = getLoadedWorld(scenario.world)!;
  const session = createSession({ world, scenario, getPreset: getLoadedPreset, now: () => 0 });
  session.getState().play();
  session.getState().advance(10_000);
  return session;
}

/** Sends commands as a phone does. */
const send = (session: Session, ...commands: Command[]) =>
  performParticipantAction(session, JSON.parse(JSON.stringify(packGesture(commands))), 'Otter');

const set = (parameter: string, value: number | boolean): Command => ({ do: 'set', parameter, value });
const cut = (from: number, to: number): Command => ({ do: 'cut', from: `server-${from}`, to: `server-${to}` });
const getOpenPlayground = (session: Session) => getPlayground(session.getState().scenario);
const getView = (session: Session) => session.getState().frame.view;

const SETUP_NAMES = Object.values(PLAYGROUNDS).flatMap(({ setups }) =>
  setups.map(({ preset }) => preset.replace('sandbox-', '')),
);

describe.each(SETUP_NAMES)('in the %s playground', (name) => {
  test('a participant chooses every option as one undo step, and nobody else changes that row at once', async () => {
    const session = await openPlayground(name);
    const { world, scenario, undo } = session.getState();
    const listSettings = (rows: readonly FixRow[]) => listOtherSettings(rows, world, getView(session).parameters);
    for (const setting of listSettings(getPlayground(scenario).fixes)) {
      const arbiter = createActionArbiter(() => 0);
      const choose = (actor: string, chosen: FixSetting) =>
        arbiter.performForParticipant(
          session,
          packGesture(getSettingCommands(chosen, getView(session).parameters)),
          actor,
        );
      const before = readOption(setting.row, getView(session).parameters)!;
      expect(choose('Otter', setting)).toEqual({ deed: expect.stringMatching(/^Otter (switched o(n|ff)|set) “/) });
      for (const other of listSettings([setting.row]))
        expect(choose('Heron', other)).toEqual({ notice: expect.stringMatching(/^Otter /) });
      expect(readOption(setting.row, getView(session).parameters)).toBe(setting.option);
      expect(session.steps().undone).toHaveLength(1);
      expect(choose('Otter', { ...setting, option: before })).toHaveProperty('deed');
      undo();
      undo();
    }
  });

  test('a participant moves every slider to both ends', async () => {
    const session = await openPlayground(name);
    const { world } = session.getState();
    for (const slider of getOpenPlayground(session).sliders) {
      for (const end of ['max', 'min'] as const) {
        const value = readSlider(slider, world, getView(session))![end];
        expect(send(session, ...slider.commands(value, getView(session))), slider.id).toBeDefined();
        expect(slider.read(getView(session))?.value, slider.id).toBe(value);
      }
    }
  });

  test('a participant makes up to three different moves of What helps, or any repairs, as one undo step', async () => {
    const session = await openPlayground(name);
    const { world, opened, perform, performAll, undo } = session.getState();
    const playground = getOpenPlayground(session);
    const [first, second, third = second] = getView(session).addresses().slice(-3) as [string, string, string?];
    perform({ do: 'crash', target: first });
    perform({ do: 'slow', target: second, factor: 3 });
    perform({ do: 'skew', target: third, ratePpm: 1_100_000 });
    perform({ do: 'cut', from: first, to: second });
    perform({ do: 'cut', from: second, to: third });
    for (const slider of playground.sliders.filter(({ isCapacity }) => !isCapacity))
      performAll(slider.commands(readSlider(slider, world, getView(session))!.max, getView(session)));
    const moves = listMoves({ playground, world }, getView(session), opened.parameters).filter(
      // An offer has at most one option of a row.
      (move, index, all) => move.kind !== 'rollback' && !all.slice(0, index).some((other) => isSameRow(move, other)),
    );
    expect(moves.map(({ verb }) => verb)).toEqual(
      expect.arrayContaining(['Restart', 'Correct the clock of', 'Restore', 'Set']),
    );
    const { script } = session.getState().scenario;
    for (const start of moves.keys()) {
      const take = (count: number) =>
        [...moves, ...moves].slice(start, start + count).flatMap(({ commands }) => commands);
      for (const count of [1, 2, 3]) {
        expect(send(session, ...take(count)), JSON.stringify(take(count))).toBeDefined();
        undo();
        expect(session.getState().scenario.script).toEqual(script);
      }
      const areRepairs = [...moves, ...moves].slice(start, start + 4).every(({ fault }) => fault !== undefined);
      expect(send(session, ...take(4)) !== undefined).toBe(areRepairs);
      if (areRepairs) undo();
      expect(send(session, ...take(2), ...take(1))).toBeUndefined();
      expect(send(session, ...take(1), { do: 'crash', target: second })).toBeUndefined();
    }
  });

  test('a participant presses every button, and uses every tool on every process', async () => {
    const session = await openPlayground(name);
    const { undo } = session.getState();
    const tools = ['kill', 'freeze', 'slow'] as const;
    const effects = getView(session)
      .addresses()
      .flatMap((address) => tools.map((tool) => getToolEffect(tool, session.getState(), address)?.command));
    const buttons = getOpenPlayground(session).buttons.flatMap((button) => button.command(getView(session)) ?? []);
    for (const command of [...buttons, ...effects.filter((effect) => effect !== undefined)]) {
      expect(send(session, command), JSON.stringify(command)).toBeDefined();
      undo();
    }
  });
});

test('a swipe is one action and one undo step, and a tap restores a link', async () => {
  const session = await openPlayground('raft');
  expect(send(session, cut(1, 2), cut(1, 3), cut(1, 4))).toBe('cut 3 links of server 1');
  expect(getView(session).rules()).toHaveLength(3);
  expect(send(session, ...getRestoreCommands(getView(session).rules(), 'server-1', 'server-2'))).toBeDefined();
  expect(getView(session).rules()).toHaveLength(2);
  session.getState().undo();
  session.getState().undo();
  expect(session.getState().scenario.script).toEqual([]);
});

test('rejects the command of a button that the run hides', async () => {
  const session = await openPlayground('retries');
  const playground = getOpenPlayground(session);
  const commands = [playground.buttons.find(({ id }) => id === 'poison-job')!.command(getView(session))!];
  const buttons = playground.buttons.map((button) => ({ ...button, appliesTo: () => false }));
  expect(findPlaygroundGesture(session.getState(), playground, commands)).toBeDefined();
  expect(findPlaygroundGesture(session.getState(), { ...playground, buttons }, commands)).toBeUndefined();
});

test('names each move of an offer', async () => {
  const session = await openPlayground('raft');
  send(session, cut(1, 2));
  send(session, set('messageLossProbability', 0.35));
  const heal = { do: 'heal', id: getView(session).rules()[0]!.id };
  expect(send(session, heal, set('messageLossProbability', 0))).toBe('restored the network and set message loss to 0%');
});

test('names a slider as the playground does', async () => {
  expect(send(await openPlayground('raft'), set('messageLossProbability', 0.35))).toBe('set message loss to 35%');
});

test.each<[string, Command[]]>([
  ['a value beyond a slider’s range', [set('messageLossProbability', 0.9)]],
  ['a value between a slider’s steps', [set('messageLossProbability', 0.123)]],
  ['a third value of a switch', [set('clientTimeoutMs', 700)]],
  ['half of a switch', [set('preVote', true)]],
  ['a setting that the playground lacks', [set('arrivalRatePerSecond', 5)]],
  ['a slowdown that no tool causes', [{ do: 'slow', target: 'server-1', factor: 100 }]],
  ['two kills at once', [1, 2].map((number) => ({ do: 'crash', target: `server-${number}` }))],
  ['a swipe with a kill', [cut(1, 2), { do: 'crash', target: 'server-1' }]],
  ['a swipe with one invalid link', [cut(1, 2), { do: 'cut', from: 'server-1', to: 'Pair 3 was here' }]],
  ['a swipe of more than 50 links', Array.from({ length: 51 }, () => cut(1, 2))],
  ['an empty gesture', []],
])('rejects %s, and changes nothing', async (_, commands) => {
  const session = await openPlayground('raft');
  const { scenario } = session.getState();
  expect(send(session, ...commands)).toBeUndefined();
  expect(session.getState().scenario).toBe(scenario);
  expect(session.getState().notice).toBeUndefined();
});

test('a participant redrives one dead letter', async () => {
  const session = await openPlayground('queue');
  const { fixes, queues } = getOpenPlayground(session);
  send(
    session,
    ...getSettingCommands(
      { row: fixes.find(({ id }) => id === 'dlq')!, option: fixes.find(({ id }) => id === 'dlq')!.options[1]! },
      {},
    ),
  );
  send(session, set('failureProbability', 1));
  session.getState().advance(30_000);
  const view = getView(session);
  const { command } = view
    .addresses()
    .filter((address) => queues!.kinds.includes(view.process(address)!.kind))
    .flatMap((address) => queues!.list(address, session.getState().frame).flatMap(({ jobs }) => jobs))
    .find(({ action }) => action?.command.do === 'redrive')!.action!;
  expect(send(session, command)).toBe('sent job 24 back');
  expect(session.getState().scenario.script.at(-1)).toMatchObject(command);
});

test('“Poison a record” poisons the projector’s next record, although the phone is behind', async () => {
  const session = await openPlayground('stream');
  const button = getOpenPlayground(session).buttons.find(({ id }) => id === 'poison-next')!;
  const stale = button.command(getView(session))!;
  session.getState().advance(3_000);
  const current = button.command(getView(session))!;
  expect(current).not.toEqual(stale);
  expect(send(session, stale)).toBeDefined();
  expect(session.getState().scenario.script).toMatchObject([current]);
});

test('a busy room’s playground starts again before it outgrows the link that the phones follow', async () => {
  const script = Array.from({ length: 700 }, (_, index) => ({
    atMs: (index * 617) / 1_000,
    ...set('messageLossProbability', (index % 3) / 20),
  }));
  const session = await openPlayground('raft', { script });
  const state = () => session.getState();
  for (let index = 0; index < 300 && state().notice !== PLAYGROUND_RESTARTED; index++) {
    expect(send(session, set('linkMs', 60 - 10 * (index % 5)))).toBeDefined();
    state().advance(17);
  }
  expect(state()).toMatchObject({ notice: PLAYGROUND_RESTARTED, playing: true, scenario: { script: [] } });
  state().undo();
  expect(state().scenario.script.length).toBeGreaterThan(script.length);
  expect(createVerifiedLink(state().scenario)).toBeDefined();
});
