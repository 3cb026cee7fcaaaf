import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { getChoicePoll, getGoalPoll } from '#page/features/lessons/polls.ts';
import type { DeviceStorage } from '#page/features/live/browserStorage.ts';
import { getServerId, type LiveConnection } from '#page/features/live/connection.ts';
import { summarizeRecord } from '#page/features/live/presenterSummary.ts';
import { createRecorder } from '#page/features/live/recorder.ts';
import { createSubmitter } from '#page/features/live/submitter.ts';
import { getRecordedRuns, getRecordKey } from '#page/features/live/workshopRecord.ts';
import { getQuestionKey } from '#page/features/room/questionKey.ts';
import { renderSessionSummary } from '#page/features/room/sessionSummary.ts';
import { LiveSession } from '#runs/live-protocol/liveSession.ts';
import {
  parseParticipantUpdate,
  parseSubmissions,
  type SessionUpdate,
  type SubmissionChange,
} from '#runs/live-protocol/messages.ts';
import { doEachJobOnce } from '#worlds/raft/teaching/choices.ts';
import { duplicateAJob } from '#worlds/raft/teaching/goals.ts';
import { exercises } from '#worlds/registry/exercises.ts';
import { textFields } from '#worlds/registry/workshops/textFields.prepared.ts';
import { preset } from '../session/testSession.tsx';

const RUNS = ['naive', 'poison', 'kill-the-leader'].map(preset);
const PHONES = [0, 1, 2];
const workshop = 'workshop';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function createStorage(): DeviceStorage {
  const texts = new Map<string, string>();
  return {
    read: (key) => JSON.parse(texts.get(key) ?? 'null') ?? undefined,
    write: (key, value) => !!texts.set(key, JSON.stringify(value)),
  };
}

/** The real recorder, submitters and server state, joined by function calls instead of HTTP. */
function createRoom() {
  let boots = 0;
  let server: LiveSession | undefined = new LiveSession('0', Date.now());

  /** A browser. Its storage outlives its pages, and only its latest page reaches the server. */
  function createDevice<Client>(
    id: string,
    start: (storage: DeviceStorage, post: LiveConnection['post']) => Client,
    onUpdate: (client: Client, update: SessionUpdate, isNewServer: boolean) => void,
  ) {
    const storage = createStorage();
    let leave: ((nowMs: number) => void) | undefined;
    let heard = '';
    const load = (): Client => {
      const client: Client = start(storage, async (verb, message) => {
        if (device.client !== client) return new Promise(() => {});
        if (server === undefined || !device.isAwake) return { status: 0 };
        const text = JSON.stringify(message);
        if (verb === 'restore') server.restore(parseSubmissions(text)!, Date.now());
        if (verb === 'restore') return { status: 204 };
        const reply = server.updateParticipant(id, parseParticipantUpdate(text)!, Date.now());
        return reply === undefined ? { status: 429 } : { status: 200, reply };
      });
      return client;
    };
    const device = {
      client: load(),
      isAwake: true,
      disconnect() {
        leave?.(Date.now());
        leave = undefined;
      },
      connect() {
        if (!device.isAwake || leave !== undefined || server === undefined) return;
        const send = (line: string) => {
          const update: SessionUpdate = JSON.parse(line);
          const isNewServer = getServerId(update) !== getServerId({ heard });
          heard = update.heard;
          onUpdate(device.client, update, isNewServer);
          return true;
        };
        const role = id === 'projector' ? 'projector' : 'phone';
        leave = server.subscribe({ role, lastVersion: server.parseCursor(heard), send }, id, Date.now());
      },
      sleep() {
        device.isAwake = false;
        device.disconnect();
      },
      reload() {
        device.disconnect();
        heard = '';
        device.client = load();
        device.isAwake = true;
      },
    };
    return device;
  }

  const projector = createDevice(
    'projector',
    (storage, post) => createRecorder({ workshop, storage, post, onWrite() {} }),
    (recorder, update) => recorder.onUpdate(update),
  );
  const phones = PHONES.map((id) =>
    createDevice(
      `phone-${id}`,
      (storage, post) => createSubmitter({ workshop, storage, post, onName() {} }),
      (submitter, _, isNewServer) => isNewServer && submitter.resend(),
    ),
  );
  const devices = [projector, ...phones];
  return {
    projector,
    phones,
    killServer() {
      server = undefined;
      for (const device of devices) device.disconnect();
    },
    startServer() {
      server ??= new LiveSession(`${++boots}`, Date.now());
    },
    /** Lets everyone who is awake reconnect and retry. */
    async settle() {
      if (projector.isAwake) server?.updateFromPresenter({ sinceMs: 1, tab: 'screen', deed: '' });
      for (const device of devices) device.connect();
      await vi.advanceTimersByTimeAsync(3_000);
      server?.tick(Date.now());
    },
    savePage: () => renderSessionSummary({ ...summarizeRecord(projector.client.read()), date: new Date(0) }),
  };
}

const phone = fc.constantFrom(...PHONES);
const change: fc.Arbitrary<SubmissionChange> = fc.oneof(
  fc.record({ bet: fc.record({ ask: fc.constantFrom(...RUNS.map(getQuestionKey)), place: fc.nat(1) }) }),
  fc
    .tuple(fc.constantFrom(...Object.keys(textFields).slice(0, 2)), fc.constantFrom('', 'A table.', 'A queue.'))
    .map(([field, text]) => ({ sentences: { [field]: text } })),
  fc
    .tuple(fc.constantFrom(...exercises.slice(0, 2)), fc.nat(3))
    .map(([{ id }, kept]) => ({ tried: { exercise: id, kept, checks: 3, link: '#/play?s=naive' } })),
  fc
    .record({
      program: fc.constant('worker'),
      passed: fc.subarray(['failures', 'poison']),
      code: fc.constantFrom('a', 'b'),
    })
    .map((program) => ({ programs: [program] })),
);
const fault = fc.record({
  kind: fc.constantFrom('killServer', 'startServer', 'closeProjector', 'reloadProjector', 'freezePhone', 'reloadPhone'),
  phone,
});
const step = fc.record({
  faults: fc.array(fault, { maxLength: 3 }),
  action: fc.oneof(
    { weight: 4, arbitrary: fc.record({ phone, change }) },
    { weight: 1, arbitrary: fc.record({ run: fc.constantFrom(...RUNS), isPlaying: fc.boolean() }) },
  ),
});
type Step = typeof step extends fc.Arbitrary<infer Value> ? Value : never;

async function lead(steps: readonly Step[]): Promise<string> {
  const room = createRoom();
  const { projector, phones } = room;
  /** Phones with a change that could not reach the projector yet. Nobody else can have it, so they must wake once more. */
  const undelivered = new Set<number>();
  let isServerUp = true;
  for (const { faults, action } of steps) {
    for (const { kind, phone } of faults) {
      if (kind === 'killServer' || kind === 'startServer') {
        room[kind]();
        isServerUp = kind === 'startServer';
      } else if (kind === 'closeProjector') projector.sleep();
      else if (kind === 'reloadProjector') projector.reload();
      else if (kind === 'freezePhone') phones[phone]!.sleep();
      else phones[phone]!.reload();
      await room.settle();
    }
    if ('run' in action) {
      if (!projector.isAwake) projector.reload();
      projector.client.recordRun(action.run, { opened: `#/play?s=${action.run.preset}` }, action.isPlaying);
    } else {
      phones[action.phone]!.isAwake = true;
      phones[action.phone]!.client.submit(action.change);
      if (isServerUp && projector.isAwake) undelivered.delete(action.phone);
      else undelivered.add(action.phone);
    }
    await room.settle();
  }
  room.startServer();
  if (!projector.isAwake) projector.reload();
  for (const at of undelivered) phones[at]!.isAwake = true;
  await room.settle();
  vi.clearAllTimers();
  return room.savePage();
}

test('whatever fails at whichever step, the saved page equals that of the undisturbed workshop', async () => {
  await fc.assert(
    fc.property(fc.array(step, { minLength: 4, maxLength: 20, size: 'max' }), async (steps) => {
      expect(await lead(steps)).toBe(await lead(steps.map((one) => ({ ...one, faults: [] }))));
    }),
    { numRuns: 100 },
  );
});

test('a changed bet replaces the old one, also across a restart', async () => {
  const ask = getQuestionKey(RUNS[0]!);
  const restart = (['freezePhone', 'killServer', 'reloadProjector', 'startServer'] as const).map((kind) => ({
    kind,
    phone: 0,
  }));
  const page = await lead([
    { faults: [], action: { run: RUNS[0]!, isPlaying: false } },
    ...PHONES.map((phone) => ({ faults: [], action: { phone, change: { bet: { ask, place: 0 } } } })),
    { faults: restart, action: { phone: 1, change: { bet: { ask, place: 1 } } } },
  ]);
  expect(page.match(/\d bet on it/g)).toEqual(['2 bet on it', '1 bet on it']);
});

test('a bet that arrives after its run has started never counts, whatever restarts', async () => {
  const ask = getQuestionKey(RUNS[0]!);
  const room = createRoom();
  const { projector, phones } = room;
  const bet = async (phone: number, place: number) => {
    phones[phone]!.client.submit({ bet: { ask, place } });
    await room.settle();
  };
  const getBets = () => getRecordedRuns(projector.client.read())[0]!.bets;
  projector.client.recordRun(RUNS[0]!, { opened: '#/play?s=naive' }, true);
  await bet(0, 0);
  projector.client.recordBettingStatus(ask, 'closed');
  await bet(1, 1);
  expect(getBets()).toEqual([1]);

  // The trainer goes back before the verdict.
  projector.client.recordBettingStatus(ask, 'open');
  expect(getBets()).toEqual([1, 1]);

  for (const status of ['closed', 'answered', 'open'] as const) projector.client.recordBettingStatus(ask, status);
  await bet(0, 1);
  await bet(2, 1);
  room.killServer();
  projector.reload();
  room.startServer();
  await room.settle();
  expect(getBets()).toEqual([1, 1]);
});

test('a rehearsal without bets leaves the question open', async () => {
  const ask = getQuestionKey(RUNS[0]!);
  const { projector, phones, settle } = createRoom();
  projector.client.recordRun(RUNS[0]!, { opened: '#/play?s=naive' }, true);
  for (const status of ['answered', 'open'] as const) projector.client.recordBettingStatus(ask, status);
  phones[0]!.client.submit({ bet: { ask, place: 0 } });
  await settle();
  expect(getRecordedRuns(projector.client.read())[0]!.bets).toEqual([1]);
});

test('the saved page keeps goals and votes across a restart, and apart from the bets', async () => {
  const step = { kind: 'fix', id: 'retries', preset: 'at-least-once', title: '', minutes: 1 } as const;
  const [goal, choice] = [getGoalPoll(step, duplicateAJob), getChoicePoll(step, doEachJobOnce)];
  const room = createRoom();
  for (const poll of [goal, choice, goal]) room.projector.client.recordPoll(poll);
  room.projector.client.recordRun(preset(step.preset), { opened: `#/play?s=${step.preset}` }, true);
  for (const [index, { client }] of room.phones.entries())
    client.submit({ bets: { [choice.key]: index === 0 ? 2 : 0, ...(index > 0 && { [goal.key]: 0 }) } });
  await room.settle();
  room.killServer();
  room.projector.reload();
  room.startServer();
  await room.settle();
  const page = room.savePage();
  expect(page.match(/Get a job done twice\. \d did it/g)).toEqual(['Get a job done twice. 2 did it']);
  expect(page).toContain('Send each request only once. 2 voted for it.');
  expect(page).toContain('<strong>This works in this run.</strong> 1 voted for it.');
  expect(page).not.toContain('bet on it');
});

const post = async () => ({ status: 204 });

test('a changed run stays one run when the projector is reloaded under its changed link', () => {
  const options = { workshop, storage: createStorage(), post, onWrite() {} };
  createRecorder(options).recordRun(RUNS[0]!, { opened: '#/a', now: '#/b' }, true);
  const reloaded = createRecorder(options);
  for (const now of [undefined, '#/c', '#/d']) reloaded.recordRun(RUNS[0]!, { opened: '#/b', now }, true);
  expect(getRecordedRuns(reloaded.read())).toMatchObject([{ opened: '#/a', now: '#/d' }]);
});

test('goes on with a record of 1.3.0, which has no goals or choices', () => {
  const storage = createStorage();
  const released = {
    version: 1,
    updatedAtMs: 1,
    lesson: '04-consensus',
    runs: [],
    submissions: { phone: { bets: { question: 1 }, sentences: {}, results: [] } },
    areActionsAllowed: true,
    shownSentences: [],
  };
  storage.write(getRecordKey(workshop), released);
  expect(createRecorder({ workshop, storage, post, onWrite() {} }).read()).toEqual({
    ...released,
    asked: [],
    polls: [],
    games: [],
    settings: [],
    closedBets: [],
  });
});

test('reports a storage that refuses, and sets aside a record from a later release', () => {
  const onWrite = vi.fn();
  createRecorder({ workshop, storage: { read() {}, write: () => false }, post, onWrite }).update({ lesson: 'a' });
  expect(onWrite).toHaveBeenCalledWith(false);
  const storage = createStorage();
  storage.write(getRecordKey(workshop), { version: 2 });
  createRecorder({ workshop, storage, post, onWrite }).update({ lesson: 'a' });
  expect(storage.read(`${getRecordKey(workshop)}.unreadable`)).toEqual({ version: 2 });
});
