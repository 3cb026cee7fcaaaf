import { flushSync } from 'react-dom';
import { createRoot, type Root } from 'react-dom/client';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import type { SceneDescription } from '#engine/scene/buildScene.ts';
import { estimateNumberWidth, estimateTextWidth } from '#engine/scene/parts/text.ts';
import { FloatingCard } from '#page/features/cards/FloatingCard.tsx';
import { askWhy } from '#page/features/session/askWhy.ts';
import { highlightStore } from '#page/features/session/highlightStore.ts';
import { SessionContext } from '#page/features/session/useSession.ts';
import type { RendererCommand } from '#page/features/stage/drawing.ts';
import { WorldStage } from '#page/features/stage/WorldStage.tsx';
import { closeWhy } from '#page/state/sidePanel/sidePanel.ts';
import type { Session } from '#runs/playback/session.ts';
import { stage as leaderElectionStage } from '#worlds/leader-election/picture/stage.ts';
import { stage as replicatedQueueStage } from '#worlds/raft/picture/stage.ts';
import { stage as workQueueStage } from '#worlds/work-queue/picture/stage.ts';
import { createTestSession } from '../../../page/features/session/testSession.tsx';
import '@fontsource-variable/inter/index.css';
import '@fontsource-variable/jetbrains-mono/index.css';
import '#page/ui/tokens.css';
import '#page/ui/base.css';

let root: Root;
let host: HTMLElement;

beforeEach(async () => {
  await page.viewport(1100, 640);
  host = document.createElement('div');
  host.style.cssText = 'width: 100vw; height: 600px';
  document.body.append(host);
  root = createRoot(host);
});

afterEach(() => {
  root.unmount();
  host.remove();
  highlightStore.setState(highlightStore.getInitialState());
});

async function renderStage(session: Session, world: SceneDescription): Promise<void> {
  // Render synchronously, so that the previous stage is not mistaken for this one.
  flushSync(() =>
    root.render(
      <SessionContext value={session}>
        <WorldStage world={world} />
        <FloatingCard className={undefined} />
      </SessionContext>,
    ),
  );
  // The canvas and the animations load last: anything a test does earlier is not animated.
  await expect.poll(() => host.querySelector('canvas')).not.toBeNull();
}

const frame = () => new Promise((resolve) => requestAnimationFrame(resolve));

/** Takes a screenshot. A worker draws part of the stage, so the canvas can't be read directly. */
const screenshot = (): Promise<string> => page.screenshot({ element: host, save: false });

/** Takes a screenshot after two frames, when the latest change has been painted. */
async function screenshotAfterPaint(): Promise<string> {
  await frame();
  await frame();
  return screenshot();
}

test('choosing Crash in a node’s context menu draws the node as crashed', async () => {
  const session = createTestSession('kill-the-leader', { script: [], stops: [] });
  await renderStage(session, replicatedQueueStage);
  const server = page.getByRole('button', { name: /^Server 2/ });
  const fillOf = () => [...server.element().querySelectorAll('circle')].map((circle) => getComputedStyle(circle).fill);
  const before = fillOf();
  await server.click({ button: 'right' });
  const menu = page.getByRole('menu', { name: 'Server 2' });
  await expect.element(menu).toBeVisible();
  const [above, below] = [menu.element().getBoundingClientRect(), server.element().getBoundingClientRect()];
  expect(above.left >= below.right || above.right <= below.left).toBe(true);
  await menu.getByRole('menuitem', { name: /^Kill/ }).click();
  await expect.element(page.getByRole('button', { name: /^Server 2, .*crashed/ })).toBeVisible();
  // The fault fades in.
  await expect.poll(fillOf).not.toEqual(before);
});

test('a message is highlighted while its “Why?” answer is open', async () => {
  const session = createTestSession('kill-the-leader', { script: [], stops: [] });
  while (session.getState().frame.view.inFlight().length === 0) session.getState().stepEvent(1);
  const [message] = session.getState().frame.view.inFlight();
  session.getState().seek((message!.sentMicros + message!.dueMicros) / 2);
  await renderStage(session, replicatedQueueStage);
  // The worker draws when it is ready and again when its fonts load, so the first screenshot may be stale.
  const isMarkedOnlyWhileAsked = async () => {
    const before = await screenshotAfterPaint();
    askWhy(session, { kind: 'entry', id: message!.id });
    const asked = await screenshotAfterPaint();
    closeWhy();
    return asked !== before && (await screenshotAfterPaint()) === before;
  };
  await expect.poll(isMarkedOnlyWhileAsked).toBe(true);
});

/** The width that the layout estimates for a text element. */
function estimatedWidth(text: SVGTextElement): number {
  const { fontFamily, fontSize, fontWeight } = getComputedStyle(text);
  const words = text.textContent;
  const sizePx = Number.parseFloat(fontSize);
  return fontFamily.includes('Mono')
    ? estimateNumberWidth(words, sizePx)
    : estimateTextWidth(words, sizePx, Number(fontWeight) >= 600);
}

test('text on the stage fits its estimated width', async () => {
  await Promise.all(['400', '600'].map((weight) => document.fonts.load(`${weight} 14px 'Inter Variable'`)));
  expect(document.fonts.check("600 14px 'Inter Variable'")).toBe(true);
  for (const [preset, world] of [
    ['naive', workQueueStage],
    ['kill-the-leader', replicatedQueueStage],
    ['paused-zombie-fenced', leaderElectionStage],
  ] as const) {
    await renderStage(createTestSession(preset), world);
    for (const text of host.querySelectorAll<SVGTextElement>('svg text'))
      expect(text.getComputedTextLength(), `${preset}: ${text.textContent}`).toBeLessThanOrEqual(
        estimatedWidth(text) + 0.5,
      );
  }
});

/** Returns a playing cluster and a frame duration such that no event happens in the next 30 frames. */
function createIdleSession(): { readonly session: Session; readonly frameMs: number } {
  const session = createTestSession('kill-the-leader', { script: [], stops: [], opensAtMs: 600 });
  const gaps = Array.from({ length: 60 }, () => {
    const { viewMicros, stepEvent } = session.getState();
    stepEvent(1);
    return { viewMicros, gapMicros: session.getState().viewMicros - viewMicros };
  });
  const { viewMicros, gapMicros } = gaps.reduce((best, gap) => (gap.gapMicros > best.gapMicros ? gap : best));
  session.getState().seek(viewMicros);
  session.getState().play();
  return { session, frameMs: gapMicros / 1_000 / session.getState().speed / 32 };
}

const isPainted = () => host.querySelector('[data-painted]') !== null;

/** Advances in tiny steps until the canvas has taken over drawing the shapes. */
async function waitForCanvas(session: Session): Promise<void> {
  await expect
    .poll(() => {
      session.getState().advance(0.001 / session.getState().speed);
      return isPainted();
    })
    .toBe(true);
}

async function decodePng(png: string): Promise<ImageData> {
  const image = await createImageBitmap(new Blob([Uint8Array.from(atob(png), (letter) => letter.charCodeAt(0))]));
  const context = new OffscreenCanvas(image.width, image.height).getContext('2d')!;
  context.drawImage(image, 0, 0);
  return context.getImageData(0, 0, image.width, image.height);
}

/** Counts the pixels that differ between two screenshots, ignoring antialiasing and subpixel text offsets. */
async function countDifferentPixels(one: string, other: string): Promise<number> {
  const [a, b] = [await decodePng(one), await decodePng(other)];
  const near = [-1, 0, 1].flatMap((down) => [-1, 0, 1].map((right) => 4 * (down * a.width + right)));
  const isIn = ({ data }: ImageData, at: number, green: number) =>
    near.some((by) => Math.abs(data[at + by]! - green) <= 96);
  let count = 0;
  for (let at = 1; at < a.data.length; at += 4)
    if (a.data[at] !== b.data[at] && !(isIn(b, at, a.data[at]!) && isIn(a, at, b.data[at]!))) count++;
  return count;
}

test.for([
  ['naive', 9_000, workQueueStage],
  ['kill-the-leader', 900, replicatedQueueStage],
] as const)(
  '%s looks the same, also with highlights, when its shapes move from SVG to the canvas and back',
  async ([preset, opensAtMs, world]) => {
    const session = createTestSession(preset, { script: [], stops: [], opensAtMs });
    // At this speed every message is visible, as it is while paused.
    session.getState().setSpeed(0.001);
    // A world's legend lists more marks during playback than while paused.
    await renderStage(session, { ...world, getLegend: () => [] });
    session.getState().play();
    await waitForCanvas(session);
    session.getState().pause();
    await expect.poll(isPainted).toBe(false);
    const hidden = document.createElement('style');
    hidden.textContent = 'svg { visibility: hidden }';
    /** Whether the canvas draws the shapes. If it doesn't, hiding the SVG removes most of the picture. */
    const canvasHasShapes = async () => {
      const whole = await screenshotAfterPaint();
      host.append(hidden);
      const alone = await screenshotAfterPaint();
      hidden.remove();
      return (await countDifferentPixels(whole, alone)) < 1_000;
    };
    await expect.poll(canvasHasShapes).toBe(false);
    const paused = await screenshotAfterPaint();
    const caption = 'Jobs 1 to 20, and server 2.';
    highlightStore.setState({ caption });
    const highlighted = await screenshotAfterPaint();
    expect(await countDifferentPixels(paused, highlighted)).toBeGreaterThan(200);
    highlightStore.setState({ caption: undefined });
    session.getState().play();
    await waitForCanvas(session);
    expect(await canvasHasShapes()).toBe(true);
    expect(await countDifferentPixels(paused, await screenshotAfterPaint())).toBeLessThan(40);
    highlightStore.setState({ caption });
    await expect.poll(async () => countDifferentPixels(highlighted, await screenshotAfterPaint())).toBeLessThan(40);
  },
);

test('while the canvas draws the shapes, their SVG is frozen but labels update, and pausing refreshes it', async () => {
  const session = createTestSession('naive', { script: [], stops: [] });
  await renderStage(session, workQueueStage);
  session.getState().play();
  await waitForCanvas(session);
  const figures = () => [...host.querySelectorAll('[data-address] [aria-hidden]')].map((one) => one.innerHTML).join();
  const before = figures();
  session.getState().perform({ do: 'crash', target: 'worker-2' });
  // A user action shows without a further frame.
  await expect.poll(() => page.getByRole('button', { name: /^Worker 2, crashed/ }).query()).not.toBeNull();
  const namesAfterFrame = () => {
    session.getState().advance(50);
    return [...host.querySelectorAll('[data-address] > text')].map((one) => one.textContent).join();
  };
  await expect.poll(namesAfterFrame).not.toBe(namesAfterFrame());
  expect(figures()).toBe(before);
  session.getState().pause();
  await expect.poll(isPainted).toBe(false);
  await expect.poll(figures).toContain('>crashed<');
});

test('between two events the canvas animates and the DOM does not change', async () => {
  const { session, frameMs } = createIdleSession();
  await renderStage(session, replicatedQueueStage);
  await waitForCanvas(session);
  const changes: MutationRecord[] = [];
  const observer = new MutationObserver((records) => changes.push(...records));
  observer.observe(host, { subtree: true, childList: true, attributes: true, characterData: true });
  const { eventCount } = session.getState().frame;
  const pictures = new Set<string>();
  for (let n = 0; n < 30; n++) {
    session.getState().advance(frameMs);
    await frame();
    pictures.add(await screenshot());
  }
  observer.disconnect();
  expect(session.getState().frame.eventCount).toBe(eventCount);
  expect(changes).toEqual([]);
  expect(pictures.size).toBeGreaterThan(20);
});

test('clicking a message opens a card that can drop it', async () => {
  const session = createTestSession('kill-the-leader', { script: [], stops: [], opensAtMs: 600 });
  while (session.getState().frame.view.inFlight().length === 0) session.getState().stepEvent(1);
  const { id, sentMicros, dueMicros, from, to } = session.getState().frame.view.inFlight()[0]!;
  session.getState().seek(Math.round((sentMicros + dueMicros) / 2));
  await renderStage(session, replicatedQueueStage);
  const getCentre = (address: string) => {
    const { x, y, width, height } = host.querySelector(`[data-address="${address}"] circle`)!.getBoundingClientRect();
    return { x: x + width / 2, y: y + height / 2 };
  };
  const [a, b] = [getCentre(from), getCentre(to)];
  const stage = page.getByRole('group', { name: /^The stage/ });
  const { left, top } = stage.element().getBoundingClientRect();
  await userEvent.click(stage, { position: { x: (a.x + b.x) / 2 - left, y: (a.y + b.y) / 2 - top } });
  await page.getByRole('region', { name: 'Message' }).getByRole('button', { name: 'Drop' }).click();
  expect(
    session
      .getState()
      .frame.view.inFlight()
      .some((flight) => flight.id === id),
  ).toBe(false);
});

test('the sides of a partition animate apart and settle in their new positions', async () => {
  const session = createTestSession('kill-the-leader', { script: [], stops: [] });
  await renderStage(session, replicatedQueueStage);
  const nodes = () => [...host.querySelectorAll('[data-address]')];
  // On a slow machine, the animations may be over before the test looks.
  const animate = vi.spyOn(Element.prototype, 'animate');
  session.getState().perform({ do: 'partition', sides: [['server-1', 'server-2'], ['rest']] });
  await expect.poll(() => nodes().filter((node) => animate.mock.contexts.includes(node)).length).toBeGreaterThan(1);
  animate.mockRestore();
  await Promise.all(nodes().flatMap((node) => node.getAnimations().map(({ finished }) => finished)));
  expect(nodes().map((node) => getComputedStyle(node).transform)).toEqual(nodes().map(() => 'none'));
});

test('a leader killed while paused pulses once, and then drawing stops', async () => {
  const session = createTestSession('kill-the-leader', { script: [], stops: [] });
  await renderStage(session, replicatedQueueStage);
  const post = vi.spyOn(Worker.prototype, 'postMessage');
  const postedMessages = () => post.mock.calls.flatMap(([messages]) => messages as RendererCommand[]);
  session.getState().perform({ do: 'crash', target: 'leader' });
  await expect.poll(() => postedMessages().map(({ type }) => type)).toContain('clearPulses');
  const kinds = postedMessages().map(({ type }) => type);
  expect(postedMessages().flatMap((one) => (one.type === 'pulses' ? one.pulses : []))).toMatchObject([
    { tone: 'failed' },
  ]);
  // The last frame clears the rest of the pulse.
  expect(kinds.slice(-2)).toEqual(['clearPulses', 'frame']);
  await frame();
  await frame();
  expect(postedMessages()).toHaveLength(kinds.length);
  post.mockRestore();
});

test('while paused, a kill fades the body, and the next leader’s crown descends', async () => {
  const session = createTestSession('kill-the-leader', { script: [], stops: [] });
  await renderStage(session, replicatedQueueStage);
  const animate = vi.spyOn(Element.prototype, 'animate');
  const getAnimated = () => animate.mock.contexts.map((element) => (element as Element).tagName);
  session.getState().perform({ do: 'crash', target: 'leader' });
  await expect.poll(getAnimated).toEqual(['circle']);
  expect(animate.mock.calls[0]![1]).toBe(200);
  // It starts at the leader's blue, not at black.
  const fade: Animation = animate.mock.results[0]!.value;
  fade.currentTime = 0;
  const { fill } = getComputedStyle(animate.mock.contexts[0] as Element);
  const [red, , blue] = fill.match(/\d+/g)!.map(Number);
  expect(blue).toBeGreaterThan(2 * red!);
  session.getState().seek(session.getState().viewMicros + 1_000_000);
  await expect.poll(getAnimated).toEqual(['circle', 'path']);
  animate.mockRestore();
});

test('a rewind past a kill animates neither a restart nor an election', async () => {
  const session = createTestSession('kill-the-leader', { script: [], stops: [] });
  await renderStage(session, replicatedQueueStage);
  const animate = vi.spyOn(Element.prototype, 'animate');
  const crashed = page.getByRole('button', { name: /^Server .*crashed/ });
  session.getState().perform({ do: 'crash', target: 'leader' });
  await expect.poll(() => animate.mock.calls).toHaveLength(1);
  await expect.element(crashed).toBeInTheDocument();
  session.getState().undo();
  await expect.element(crashed).not.toBeInTheDocument();
  expect(animate).toHaveBeenCalledOnce();
  animate.mockRestore();
});

test('Space does not act on a node after a mouse click', async () => {
  const session = createTestSession('kill-the-leader', { script: [], stops: [], shownWhen: undefined });
  await renderStage(session, replicatedQueueStage);
  const menu = page.getByRole('menu', { name: 'Server 2' });
  await page.getByRole('button', { name: /^Server 2/ }).click({ button: 'right' });
  await menu.getByRole('menuitem', { name: /^Freeze/ }).click();
  await expect.element(page.getByRole('button', { name: /^Server 2, .*frozen/ })).toHaveFocus();
  await userEvent.keyboard(' ');
  expect(session.getState().selection).toBeUndefined();
  // After keyboard navigation, Space applies the tool, which is Inspect.
  await userEvent.keyboard('{ArrowRight}{ArrowLeft}');
  await userEvent.keyboard(' ');
  expect(session.getState().selection?.kind).toBe('address');
});
