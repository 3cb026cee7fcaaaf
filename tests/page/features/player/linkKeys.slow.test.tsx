import { act, screen, waitFor } from '@testing-library/react';
import { beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { createParticipantClient } from '#page/features/live/participantClient.ts';
import { createPresenterClient } from '#page/features/live/presenterClient.ts';
import { getLoadedWorld, loadCatalogue } from '#page/state/catalogues.ts';
import { createLink } from '#page/state/links.ts';
import { getShownView } from '#page/state/offeredViews.ts';
import { usePositionStore } from '#page/state/positionStore.ts';
import { applyTheme } from '#page/ui/theme.ts';
import { LiveSession } from '#runs/live-protocol/liveSession.ts';
import { parsePresenterUpdate } from '#runs/live-protocol/messages.ts';
import { createSession } from '#runs/playback/session.ts';
import { readPins } from '../../../../scripts/pins/store.ts';
import { preset } from '../session/testSession.tsx';
import { finishSeek, getRun, open, setUpPlayer } from './player.tsx';

/* What the player shows for each released link key. `tests/released` pins that they parse, and `embed.test.ts` covers `ui=stage`. */

beforeAll(() => Promise.all(['work-queue', 'replicated-queue', 'distribution', 'shared-state'].map(loadCatalogue)));
setUpPlayer();

const COMPARISON = 's=naive&vs=exponential';
const STEP = 'lesson=04-consensus&stage=context&step=kill-the-leader';

const findAside = (name: string | RegExp) => screen.findByRole('complementary', { name });

async function visit(query: string): Promise<void> {
  open(query);
  await finishSeek();
}

describe('the run', () => {
  it.each([
    ['s=sandbox-raft', 'Controls', { playing: true, scenario: { preset: 'sandbox-raft' } }],
    ['s=sandbox-raft&t=900', 'Controls', { playing: false, viewMicros: 900_000 }],
    ['s=sandbox-raft&tried=900~950', 'Controls', { tried: { atMs: 900, keptUntilMs: 950 } }],
    ['s=naive', 'Guide', { playing: false, scenario: { preset: 'naive' } }],
    ['s=naive&ui=full', 'Guide', { scenario: { preset: 'naive' } }],
    ['s=naive&p=desk', 'Controls', { playing: true, scenario: { preset: 'naive' } }],
    [`${COMPARISON}&p=desk`, 'Guide', { scenario: { compare: expect.anything() } }],
    [`${COMPARISON}&side=second&both=off`, 'Guide', { selectedSide: 'second', showsBoth: false }],
    ['lesson=04-consensus&step=sandbox', 'Controls', { playing: true, scenario: { preset: 'sandbox-raft' } }],
  ])('%s opens beside the %s', async (query, name, state) => {
    await visit(query);
    await screen.findByRole('region', { name });
    expect(getRun()).toMatchObject({ ...state, isPlayground: name === 'Controls' });
  });

  it('has the link’s seed, end, settings, actions and moment', async () => {
    await visit('s=naive&r=9&until=50000&set=workers:4&do=crash:worker-2@2000&t=3000&e=5');
    const script = [{ atMs: 2_000, do: 'crash', target: 'worker-2' }, ...preset('naive').script];
    expect(getRun().scenario).toMatchObject({ seed: 9, untilMs: 50_000, parameters: { workers: 4 }, script });
    expect(getRun().viewMicros).toBe(3_000_000);
  });

  it('a game stays a round despite p=desk', async () => {
    const preset = 'be-the-dispatcher';
    await visit(`s=${preset}&p=desk`);
    expect(getRun()).toMatchObject({ isPlayground: false, scenario: { preset } });
  });
});

it.each([
  ['controls', 'What if'],
  ['actions', 'What if'],
  ['promises', 'Guarantees'],
  ['log', 'Events'],
  ['charts', 'Charts'],
  ['leadership', 'Charts'],
  ['log-grid', 'Charts'],
  // This run has no workers, and so no Jobs tab.
  ['jobs', 'Events'],
  ['editor', 'Lesson editor'],
])('p=%s opens %s', async (panel, name) => {
  await visit(`s=kill-the-leader&p=${panel}`);
  expect(await findAside(name)).toBeVisible();
});

it.each([
  ['s=naive&view=picture', 'picture'],
  ['s=naive&view=messages', 'messages'],
  ['s=sandbox-raft&view=states', 'states'],
  ['s=kill-the-leader&p=operations', 'result'],
  ['s=kill-the-leader&view=messages&p=operations', 'messages'],
  [`${COMPARISON}&view=result`, 'result'],
  [`${COMPARISON}&view=states`, 'picture'],
])('%s shows the view %s', async (query, view) => {
  await visit(query);
  expect(getShownView(getRun())).toBe(view);
});

describe('sel', () => {
  it.each(['sandbox-raft', 'kill-the-leader'])('opens a process’s card in %s', async (id) => {
    await visit(`s=${id}&sel=server-2`);
    expect(await screen.findByRole('heading', { name: /^Server 2/ })).toBeVisible();
  });

  it('opens no card over a panel', async () => {
    await visit('s=sandbox-raft&sel=server-2&p=charts');
    await findAside('Charts');
    expect(screen.queryByRole('region', { name: 'Process' })).toBeNull();
  });

  it.each([
    ['sel=worker-2&view=states', { kind: 'address', id: 'worker-2' }],
    ['sel=worker-2&view=messages', { kind: 'address', id: 'worker-2' }],
    ['sel=1&t=5000', { kind: 'item', id: 1 }],
  ])('%s selects %o', async (keys, selection) => {
    await visit(`s=naive&${keys}`);
    expect(getRun().selection).toEqual(selection);
  });
});

it.each([
  [STEP, 'light', false],
  [STEP, 'projector', true],
  ['s=naive', 'projector', false],
] as const)('%s in the %s theme is a projector: %s', async (query, theme, isProjector) => {
  // The app applies the link's theme, outside the player.
  applyTheme(theme);
  onTestFinished(() => applyTheme('light'));
  await visit(`${query}&theme=${theme}`);
  await screen.findByRole('region', { name: 'Guide' });
  await waitFor(() => expect(document.querySelector('[data-projector]') !== null).toBe(isProjector));
});

it('opens the step that a link names', async () => {
  await visit(STEP);
  await waitFor(() => expect(usePositionStore.getState().shown?.step).toBe('kill-the-leader'));
  expect(getRun()).toMatchObject({ isPlayground: false, scenario: { preset: 'kill-the-leader-no-pre-vote' } });
});

describe('hasDesk, as 1.5.0 wrote it', () => {
  it('keeps a playground through every stored undo step', async () => {
    const releases = new Map(readPins<{ sessionStorage: { 'lockstep.steps': string } }>('surface'));
    const stored = releases.get('1.5.0')!.sessionStorage['lockstep.steps'];
    sessionStorage.setItem('lockstep.steps', stored);
    await visit(createLink(JSON.parse(stored).scenario)!.split('?')[1]!);
    while (getRun().canUndo) {
      act(getRun().undo);
      expect(getRun().isPlayground).toBe(true);
    }
    expect(getRun()).toMatchObject({ canRedo: true, scenario: { script: [] } });
    await screen.findByRole('region', { name: 'Controls' });
  });

  it.each([
    [true, { hasDesk: true }],
    [false, {}],
  ])('is in a presenter’s message only for a playground: %s', async (isPlayground, fields) => {
    // The server never answers, so the presenter sends one message.
    const fetch = vi.fn((_url: string, _request: { body: string }) => new Promise(() => {}));
    vi.stubGlobal('fetch', fetch);
    const session = createSession({
      world: getLoadedWorld('work-queue')!,
      scenario: preset('naive'),
      isPlayground,
      hash: true,
    });
    const presenter = createPresenterClient('workshop', 'secret', { isNewSession: true, isReplaced: false });
    onTestFinished(() => presenter.store.setState({ isReplaced: true }));
    onTestFinished(presenter.attach(session));
    const findMessage = () => fetch.mock.calls.find(([url]) => url.endsWith('/lead'))?.[1].body;
    await expect.poll(findMessage).toBeDefined();
    expect(JSON.parse(findMessage()!).run).toEqual({ opened: createLink(preset('naive')), ...fields });
  });

  it('opens a presenter’s scenario as a playground on a phone', async () => {
    const message =
      '{"sinceMs":1,"tab":"screen","run":{"opened":"#/play?s=naive&r=3&e=5","hasDesk":true},"place":{"lesson":"","stage":"","step":"","phase":"run"}}';
    const server = new LiveSession('boot', 0);
    server.updateFromPresenter(parsePresenterUpdate(message)!);
    const start = (stream: ReadableStreamDefaultController) => {
      const send = (line: string) => {
        stream.enqueue(new TextEncoder().encode(`${line}\n`));
        return true;
      };
      server.subscribe({ role: 'phone', lastVersion: 0, send }, 'id', 0);
    };
    vi.stubGlobal('fetch', async (url: string) =>
      url.endsWith('/say') ? Response.json({}) : new Response(new ReadableStream({ start })),
    );
    const session = createSession({
      world: getLoadedWorld('work-queue')!,
      scenario: preset('exponential'),
      hash: true,
    });
    onTestFinished(createParticipantClient('workshop', 'key').attach(session));
    await expect.poll(() => location.hash).toMatch(/s=naive&.*p=desk/);
    expect(session.getState()).toMatchObject({ isPlayground: true, scenario: { preset: 'naive' } });
  });
});
