import { act, configure, fireEvent, screen, waitFor } from '@testing-library/react';
import { beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { pointOnEdge } from '#engine/scene/edges.ts';
import { getCentre, type Point } from '#engine/scene/parts/box.ts';
import { getSpritePosition } from '#engine/scene/traffic.ts';
import { FloatingCard } from '#page/features/cards/FloatingCard.tsx';
import { performKeyAction } from '#page/features/session/actions.ts';
import { type SceneController, Stage } from '#page/features/stage/index.ts';
import { ToolPicker } from '#page/features/stage/tools/ToolPicker.tsx';
import { CanInjectFaultsContext, setTool, useTool, useToolReset } from '#page/features/stage/tools/toolStore.ts';
import { CanSwipeByTouchContext } from '#page/features/stage/touchSwipe.ts';
import { hasBet } from '#page/state/bets.ts';
import { FollowingContext } from '#page/state/liveSession.ts';
import { closeCard, discardCard, useSidePanel } from '#page/state/sidePanel/sidePanel.ts';
import { worldModules } from '#page/state/worldModules.ts';
import { PLAYGROUNDS } from '#worlds/registry/playgrounds.ts';
import { createTestSession, preset, renderWithSession } from '../session/testSession.tsx';
import { mockStageSize } from './support.ts';

configure({ getElementError: (message) => new Error(message?.split('\n')[0]) });

const SIZE = { width: 1_014, height: 482 };
const PRESET_IDS = Object.values(PLAYGROUNDS).map((tab) => tab.preset);

beforeAll(() => Promise.all([...worldModules.values()].map((module) => module.load())));
beforeEach(() => {
  mockStageSize(SIZE.width, SIZE.height);
  vi.spyOn(Element.prototype, 'getBoundingClientRect').mockReturnValue(DOMRect.fromRect(SIZE));
  return () => {
    act(discardCard);
    vi.restoreAllMocks();
  };
});

function openStage(id: string, { hasTools = true, canAct = true, isFollowing = false } = {}) {
  const session = createTestSession(id);
  const state = session.getState;
  if (id.startsWith('sandbox')) state().open(preset(id), { isPlayground: true });
  let controller: SceneController;
  const onController = (next: SceneController) => {
    controller = next;
  };
  function Player() {
    useToolReset(session, false);
    return (
      <>
        <p data-testid="tool">{useTool()}</p>
        <Stage onController={onController} />
        <FloatingCard className={undefined} />
        {hasTools && <ToolPicker isFolded={false} />}
      </>
    );
  }
  renderWithSession(
    session,
    <FollowingContext value={{ isFollowing: isFollowing || !canAct, canAct }}>
      <CanInjectFaultsContext value={hasTools}>
        <CanSwipeByTouchContext value={true}>
          <Player />
        </CanSwipeByTouchContext>
      </CanInjectFaultsContext>
    </FollowingContext>,
  );
  return {
    session,
    state,
    picture: () => controller.picture(),
    links: () => controller.getLinks().map(({ edge }) => pointOnEdge(edge, 0.5)),
    node: (address: string) => getCentre(controller.picture().nodes.find((node) => node.address === address)!.body),
    commands: () => state().marks.flatMap(({ own, command }) => (own ? [command] : [])),
  };
}

const getSvg = () => document.querySelector('svg[aria-label^="The stage"]')!;
const getCard = () => useSidePanel.getState().card;
const getTool = () => screen.getByTestId('tool').textContent;
const toEvent = ({ x, y }: Point, pointerType = 'mouse') => ({
  clientX: x,
  clientY: y,
  pointerType,
  // The only pointer that jsdom lets an element capture.
  pointerId: 1,
  isPrimary: true,
  buttons: 1,
  detail: 1,
});
const choose = async (name: string | RegExp) => fireEvent.click((await screen.findAllByRole('menuitem', { name }))[0]!);

function drag(from: Point, to: Point, pointerType?: string): void {
  fireEvent.pointerDown(getSvg(), toEvent(from, pointerType));
  for (const type of ['pointerMove', 'pointerUp', 'click'] as const)
    fireEvent[type](getSvg(), toEvent(to, pointerType));
}

const click = (at: Point, pointerType?: string) => drag(at, at, pointerType);
const swipe = ({ x, y }: Point, pointerType?: string) =>
  drag({ x: x - 7, y: y - 30 }, { x: x + 7, y: y + 30 }, pointerType);

describe('a bet', () => {
  it.each(['naive', 'kill-the-leader', 'lose-a-like'])('survives taps and swipes on everything: %s', (id) => {
    const { state, picture, links } = openStage(id);
    const { scenario } = state();
    for (const point of [...picture().nodes.map(({ body }) => getCentre(body)), ...links()])
      for (const pointerType of ['mouse', 'touch']) {
        swipe(point, pointerType);
        click(point, pointerType);
        fireEvent.keyDown(document, { key: 'Escape' });
      }
    expect(state().scenario.script).toEqual(scenario.script);
  });

  it.each([
    ['inspect', false],
    ['kill', true],
  ] as const)('survives the awaited click with %s', (tool, hasTools) => {
    const { state, node, commands } = openStage('kill-the-coordinator', { hasTools });
    if (hasTools) act(() => setTool(tool));
    expect(screen.queryByText('Click to kill')).toBeNull();
    act(() => state().seek(5_000_000));
    expect(screen.getByText('Click to kill')).toBeVisible();
    click(node('coordinator-1'));
    expect(commands()).toEqual([{ do: 'crash', target: 'leader' }]);
    expect(hasBet(state().opened, state().scenario)).toBe(true);
  });

  it('awaits no click from a participant who may not act', () => {
    const { state, node, commands } = openStage('kill-the-coordinator', { canAct: false });
    act(() => state().seek(5_000_000));
    click(node('coordinator-1'));
    expect(commands()).toEqual([]);
  });
});

describe('a click on a process', () => {
  const KILL = [{ do: 'crash', target: 'server-1' }];
  const pick = (name: string) => fireEvent.click(screen.getByRole('radio', { name }));

  it.each([
    { pointer: 'mouse', plays: true, hasCard: false, kills: true },
    { pointer: 'mouse', plays: true, hasCard: true, kills: false },
    { pointer: 'mouse', plays: false, hasCard: false, kills: false },
    { pointer: 'touch', plays: true, hasCard: false, kills: false },
    { pointer: 'touch', plays: false, hasCard: false, kills: false },
    { pointer: 'pen', plays: true, hasCard: false, kills: false },
    { pointer: 'touch', plays: true, hasCard: false, isFollowing: true, kills: true },
  ])('does what the tool strip says: %o', ({ pointer, plays, hasCard, isFollowing, kills }) => {
    const { state, node, commands } = openStage('sandbox-raft', { isFollowing });
    if (hasCard) click(node('server-2'));
    if (plays) act(() => state().play());
    click(node('server-1'), pointer);
    expect(commands()).toEqual(kills ? KILL : []);
    expect(getCard()).toEqual(kills ? undefined : expect.objectContaining({ address: 'server-1' }));
    expect(screen.getByRole('radio', { name: kills ? 'Kill' : 'Inspect' })).toBeChecked();
    expect(state().playing).toBe(plays);
  });

  it.each(PRESET_IDS)('changes nothing with a finger, or with a mouse while paused: %s', (id) => {
    const { state, picture, links, commands } = openStage(id);
    for (const point of [...picture().nodes.map(({ body }) => getCentre(body)), ...links()])
      for (const pointer of ['touch', 'mouse']) {
        act(discardCard);
        act(() => (pointer === 'touch' ? state().play() : state().pause()));
        swipe(point, pointer);
        click(point, pointer);
      }
    expect(commands()).toEqual([]);
  });

  it('still opens after a miss', () => {
    const { state, node, commands } = openStage('sandbox-raft');
    click(node('server-2'));
    act(() => state().play());
    click({ x: 1, y: 1 });
    click(node('server-1'));
    expect(commands()).toEqual([]);
  });

  it('opens a busy worker with the first tap, and its job with the second', () => {
    const { picture } = openStage('sandbox-queue');
    const { address, jobId, cards } = picture().nodes.find((node) => node.jobId !== undefined)!;
    click(getCentre(cards[0]!.box), 'touch');
    expect(getCard()).toMatchObject({ kind: 'process', address });
    click(getCentre(cards[0]!.box), 'touch');
    expect(getCard()).toMatchObject({ kind: 'job', id: jobId });
  });

  it('keeps a chosen tool until Escape, even one that was already active', () => {
    const { state, node, commands } = openStage('sandbox-raft');
    act(() => state().play());
    pick('Kill');
    act(() => state().pause());
    click(node('server-1'), 'touch');
    expect([commands(), state().playing]).toEqual([KILL, false]);
    fireEvent.keyDown(screen.getByRole('radio', { name: 'Kill' }), { key: 'Escape' });
    expect(getTool()).toBe('inspect');
  });

  it('keeps a chosen tool when the setup starts again, but not when it changes', () => {
    const { state } = openStage('sandbox-raft');
    pick('Freeze');
    act(() => state().open(preset('sandbox-raft'), { isPlayground: true }));
    expect(getTool()).toBe('freeze');
    act(() => state().open(preset('sandbox-reads'), { isPlayground: true }));
    expect(getTool()).toBe('inspect');
  });

  it.each(['Inspect is chosen', 'a card is open'])(
    'opens the awaited process if %s, and the card’s Kill keeps the bet',
    async (when) => {
      const { state, node, commands } = openStage('kill-the-coordinator');
      act(() => state().seek(5_000_000));
      if (when === 'Inspect is chosen') pick('Inspect');
      else click(node('coordinator-2'));
      click(node('coordinator-1'));
      expect(commands()).toEqual([]);
      fireEvent.click(await screen.findByRole('button', { name: 'Kill' }));
      expect(commands()).toEqual([{ do: 'crash', target: 'leader' }]);
    },
  );

  it.each([
    { pause: 'pause', plays: false },
    { pause: 'autoPause', plays: true },
  ] as const)('starts a scenario only if it paused by itself: $pause', ({ pause, plays }) => {
    const { state, node, commands } = openStage('kill-the-coordinator');
    act(() => {
      state().seek(5_000_000);
      state().play();
      state()[pause]();
    });
    click(node('coordinator-1'));
    expect([commands().length, state().playing]).toEqual([1, plays]);
  });
});

describe('the tools', () => {
  it('reset when a run opens, but not when that is undone', () => {
    const { state } = openStage('naive');
    expect(getTool()).toBe('inspect');
    const { question: _, ...withoutQuestion } = preset('naive');
    act(() => state().open({ ...withoutQuestion, seed: 999 }));
    act(() => state().play());
    expect(getTool()).toBe('kill');
    act(() => setTool('slow'));
    act(() => state().undo());
    expect([state().opened.seed, getTool()]).toEqual([preset('naive').seed, 'slow']);
  });

  it('reset to Inspect if Undo can bring back the bet of a changed run', () => {
    const { state } = openStage('naive');
    act(() => setTool('slow'));
    act(() => state().open({ ...preset('naive'), seed: 999 }));
    expect(getTool()).toBe('inspect');
  });

  it('extend and play a finished run', () => {
    const { state, node } = openStage('naive');
    const { untilMicros } = state();
    act(() => state().seek(untilMicros));
    act(() => setTool('freeze'));
    click(node('worker-1'));
    expect([state().frame.view.process('worker-1')!.status, state().playing]).toEqual(['paused', true]);
    expect(state().untilMicros).toBeGreaterThan(untilMicros);
  });

  it('leave a run alone whose rule may not run', () => {
    const { state, node, commands } = openStage('naive');
    act(() => state().open({ ...preset('naive'), code: '// By a stranger.' }));
    act(() => setTool('kill'));
    click(node('worker-1'));
    expect(commands()).toEqual([]);
    expect(state().notice).toContain('recorded');
  });

  it('cut a link by a swipe, and restore it by a click', () => {
    const { links, commands } = openStage('sandbox-queue');
    act(() => setTool('kill'));
    swipe(links()[0]!, 'touch');
    click(links()[0]!);
    expect(commands().map((command) => command.do)).toEqual(['cut', 'mend']);
  });

  it.each(PRESET_IDS)('cut every link on which a process talks, and restore them: %s', (id) => {
    const recorded = createTestSession(id).getState;
    const routes = Array.from({ length: 300 }, () => {
      recorded().stepEvent(1);
      return recorded()
        .frame.view.inFlight()
        .map(({ from, to }) => [from, to]);
    }).flat();
    const { state, picture } = openStage(id);
    act(() => setTool('cut'));
    for (const { address } of picture().nodes) {
      const press = () => fireEvent.keyDown(document.querySelector(`[data-address="${address}"]`)!, { key: 'Enter' });
      press();
      const cutEnds = state()
        .frame.view.rules()
        .flatMap((rule) => (rule.kind === 'cut' ? [rule.from, rule.to] : []));
      const peers = new Set(routes.filter((ends) => ends.includes(address)).flat());
      expect
        .soft(
          [...peers].filter((peer) => !cutEnds.includes(peer)),
          address,
        )
        .toEqual([]);
      press();
      expect(state().frame.view.rules()).toEqual([]);
    }
  });

  // Leader election draws no client, and the web app draws a crowd of users.
  const CLIENT_IDS = PRESET_IDS.filter((id) => !['sandbox-leader', 'sandbox-web-app'].includes(id));
  it.each(CLIENT_IDS)('send a job from the marked client: %s', (id) => {
    const { state, commands } = openStage(id);
    act(() => state().play());
    const mark = document.querySelector<HTMLElement>('[data-sends-job]')!;
    click({ x: Number.parseFloat(mark.style.left), y: Number.parseFloat(mark.style.top) });
    expect(commands()).toEqual([{ do: 'submit' }]);
    act(() => setTool('inspect'));
    expect(mark).not.toBeInTheDocument();
  });

  it('label the job that Raft’s busy client sends after a click', () => {
    const { state, picture, node } = openStage('sandbox-raft');
    act(() => state().play());
    click(node('client-1'));
    const labels = Array.from({ length: 20 }, () => {
      act(() => state().stepMicros(5_000));
      return picture().sprites.map(({ appearance }) => appearance.label);
    });
    expect(labels.flat()).toContain('job 9001');
  });

  it.each(['kill', 'freeze', 'slow', 'inspect', 'cut'] as const)('cut a clicked link only with Cut: %s', (tool) => {
    const { links, commands } = openStage('sandbox-queue');
    act(() => setTool(tool));
    click(links()[0]!);
    expect(commands().map((command) => command.do)).toEqual(tool === 'cut' ? ['cut'] : []);
  });

  it('open the job in a worker’s hands until Kill is chosen, and say which', () => {
    const { state, picture, commands } = openStage('sandbox-queue');
    const { address, jobId, cards } = picture().nodes.find((node) => node.jobId !== undefined)!;
    const at = getCentre(cards[0]!.box);
    const getLabel = () => document.querySelector('[data-tool-label]');
    click(at);
    fireEvent.pointerMove(getSvg(), { ...toEvent(at), buttons: 0 });
    expect(getLabel()).toHaveTextContent(`Open job ${jobId}`);
    expect([getCard()?.kind, commands()]).toEqual(['job', []]);
    act(closeCard);
    act(() => state().play());
    expect(getLabel()).toHaveTextContent(`Open job ${jobId}`);
    click(at);
    expect([getCard()?.kind, commands()]).toEqual(['job', []]);
    act(closeCard);
    act(() => setTool('kill'));
    fireEvent.pointerMove(getSvg(), { ...toEvent(at), buttons: 0 });
    expect(getLabel()).toHaveTextContent(/^Kill worker/);
    click(at);
    expect(commands()).toEqual([{ do: 'crash', target: address }]);
  });

  it('kill a paused worker by its job when the lesson asks for a kill', () => {
    const { state, picture, commands } = openStage('naive');
    act(() =>
      state().open({ ...preset('naive'), script: [], shownWhen: { ...preset('naive').shownWhen!, after: 'crash' } }),
    );
    act(() => state().seek(4_000_000));
    act(() => setTool('kill'));
    click(getCentre(picture().nodes.find((node) => node.jobId !== undefined)!.cards[0]!.box));
    expect(commands()).toMatchObject([{ do: 'crash' }]);
  });

  it('select a job at rest, even with Kill', () => {
    const { state, picture } = openStage('sandbox-queue');
    act(() => setTool('kill'));
    const { jobId, box } = picture().nodes.find(({ address }) => address === 'result-store')!.cards[0]!;
    click(getCentre(box));
    expect(state().selection).toEqual({ kind: 'item', id: jobId });
  });
});

describe('menus', () => {
  function openWithMessage() {
    const stage = openStage('sandbox-raft');
    const { state, picture } = stage;
    const findMessage = () =>
      picture().sprites.find(({ messageId }) =>
        state()
          .frame.view.inFlight()
          .some(({ id, from, to }) => id === messageId && from.startsWith('server') && to.startsWith('server')),
      );
    while (findMessage() === undefined) act(() => state().stepEvent(1));
    const sprite = findMessage()!;
    act(() => state().seek(Math.round((sprite.startMicros + sprite.endMicros) / 2)));
    act(() => state().play());
    return { ...stage, message: sprite.messageId, at: getSpritePosition(sprite, state().viewMicros)! };
  }

  it.each([
    ['a click', 'inspect', (at: Point) => click(at)],
    ['a right click', 'kill', (at: Point) => fireEvent.contextMenu(getSvg(), toEvent(at))],
    ['a long press', 'kill', (at: Point) => fireEvent.pointerDown(getSvg(), toEvent(at, 'touch'))],
  ] as const)('pause a playground for a message, after %s with %s', async (_, tool, gesture) => {
    const { state, commands, message, at } = openWithMessage();
    act(() => setTool(tool));
    gesture(at);
    await waitFor(() => expect(getCard()).toMatchObject({ kind: 'message', id: message }));
    expect(state().playing).toBe(false);
    act(closeCard);
    expect([commands(), state().playing]).toEqual([[], true]);
  });

  it.each([
    { name: /^Message from/, kind: 'message' },
    { name: /^Entry/, kind: 'logEntry' },
  ])('let a keyboard open a $kind', async ({ name, kind }) => {
    const { state, commands, message } = openWithMessage();
    const { from } = state()
      .frame.view.inFlight()
      .find(({ id }) => id === message)!;
    fireEvent.keyDown(document.querySelector(`[data-address="${from}"]`)!, { key: 'Enter', shiftKey: true });
    await choose(name);
    expect([getCard()?.kind, commands()]).toEqual([kind, []]);
  });

  it('cut a link, and ask before Inspect restores it during a bet', async () => {
    const { links, commands } = openStage('naive');
    fireEvent.contextMenu(getSvg(), toEvent(links()[0]!));
    await choose('Both ways');
    click(links()[0]!);
    await choose('Restore this link');
    expect(commands().map((command) => command.do)).toEqual(['cut', 'mend']);
  });

  it('close at a click on the picture, which kills nothing', async () => {
    const { node, commands } = openStage('sandbox-queue');
    act(() => setTool('kill'));
    fireEvent.contextMenu(getSvg(), toEvent(node('worker-1')));
    await screen.findByRole('menu');
    click(node('worker-2'));
    expect([screen.queryByRole('menu'), commands()]).toEqual([null, []]);
  });

  it('open from the card of a scenario', async () => {
    const { node, commands } = openStage('naive');
    click(node('worker-1'));
    fireEvent.click(await screen.findByLabelText('More faults'));
    await choose('Cut the link to …');
    await choose(/^To the queue/);
    await choose('Both ways');
    expect(commands()).toEqual([{ do: 'cut', from: 'worker-1', to: 'broker' }]);
  });

  it('offer no fault in a mode without tools, and neither do the card and the K key', async () => {
    const { session, node, commands } = openStage('naive', { hasTools: false });
    click(node('broker'));
    await screen.findByLabelText('Close');
    fireEvent.contextMenu(getSvg(), toEvent(node('broker')));
    await screen.findByRole('menu');
    expect(screen.queryAllByText(/^(Kill|Freeze|Cut)/)).toEqual([]);
    act(() => session.getState().seek(4_000_000));
    act(() => performKeyAction(session, 'K', false));
    expect(commands()).toEqual([]);
  });
});

it('lets a server’s card make its election timer run out', async () => {
  const { node, commands } = openStage('sandbox-raft');
  click(node('server-1'));
  fireEvent.click(await screen.findByLabelText('More faults'));
  fireEvent.click(await screen.findByText('Force an election'));
  expect(commands()).toEqual([{ do: 'elect', target: 'server-1' }]);
});

it('heals cuts that split the servers with one button', () => {
  const { state, picture } = openStage('sandbox-raft');
  const findButton = () => screen.queryByRole('button', { name: 'Heal the network' });
  const cuts = [2, 3, 4, 5].map((number) => ({ do: 'cut', from: 'server-1', to: `server-${number}` }));
  act(() => state().performAll(cuts.slice(1)));
  expect(findButton()).toBeNull();
  act(() => state().perform(cuts[0]!));
  expect(picture().partitionGroups).toHaveLength(2);
  fireEvent.click(findButton()!);
  expect(state().frame.view.rules()).toEqual([]);
  expect(findButton()).toBeNull();
});
