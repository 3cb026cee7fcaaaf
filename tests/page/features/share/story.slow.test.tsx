import { Blob } from 'node:buffer';
import { act, fireEvent, render, screen, waitFor, within } from '@testing-library/react';
import { beforeAll, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { setStoryWorkerFactory } from '#page/features/session/analysis/useStory.ts';
import { createClipRenderer } from '#page/features/share/clip/clipRenderer.ts';
import { extractLinkFromPng } from '#page/features/share/pictureLink.ts';
import ShareDialog from '#page/features/share/ShareDialog.tsx';
import { getLoadedPreset, getLoadedWorld, loadCatalogue } from '#page/state/catalogues.ts';
import { openLink } from '#page/state/openLink.ts';
import { usePositionStore } from '#page/state/positionStore.ts';
import { saveFile } from '#page/state/saveFile.ts';
import { copyText } from '#page/ui/clipboard.ts';
import { createSession } from '#runs/playback/session.ts';
import { draftStory } from '#runs/stories/draftStory.ts';
import { toStoryRequest } from '#runs/stories/storyRequest.ts';
import { followPreviewUrl } from '../../../support/previewUrl.ts';
import { useInlineStoryWorker } from '../../../support/storyWorker.ts';

vi.mock('#page/state/saveFile.ts');
vi.mock('#page/ui/clipboard.ts');
vi.mock('#page/features/share/clip/gif.ts', () => ({ encodeGif: async () => new Blob([]) }));
// jsdom can't draw, so the picture is a PNG's signature and header.
vi.mock('#page/features/share/clip/clipRenderer.ts', () => {
  URL.createObjectURL = () => 'blob:picture';
  const header = [0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a, 0, 0, 0, 13, ...Array(21).fill(0)];
  const toBlob = (done: (png: Blob) => void) => done(new Blob([Uint8Array.from(header)]));
  const session = { getState: () => ({ setSpeed() {} }) };
  return { createClipRenderer: vi.fn(async () => ({ canvas: { toBlob }, session, lookAt() {}, draw() {}, end() {} })) };
});

const RUN = 's=sandbox-overload&r=46&do=set:workers=2@9000';
const PAGE = `${location.origin}${location.pathname}`;

beforeAll(() => Promise.all([loadCatalogue('distribution'), loadCatalogue('work-queue')]));
beforeEach(() => {
  vi.clearAllMocks();
  useInlineStoryWorker();
});

/** Opens the dialog on a link's run, and returns that run's headline. */
function share(keys: string, { isPlayground = true } = {}): () => string {
  const opened = openLink(`#/play?${keys}&e=7`);
  if (!opened.ok) throw new Error(`${keys} doesn't open.`);
  const { scenario, view } = opened.value;
  const world = getLoadedWorld(scenario.world)!;
  const viewMicros = view.viewMs! * 1_000;
  const session = createSession({ world, scenario, isPlayground, viewMicros, getPreset: getLoadedPreset });
  session.setState({ dareIndex: 0 });
  render(<ShareDialog session={session} start="link" onClose={() => {}} />);
  return () => draftStory(toStoryRequest(scenario, view.viewMs)).headline;
}

const getUrl = () => screen.getByLabelText<HTMLInputElement>(/^The link/).value;
const getLastDrawn = () => vi.mocked(createClipRenderer).mock.lastCall![0];
const getLastCopied = () => vi.mocked(copyText).mock.lastCall![0];
const getSavedLink = () => extractLinkFromPng(vi.mocked(saveFile).mock.lastCall![1] as Uint8Array);

async function press(option: string, name: string): Promise<void> {
  const button = await within(await screen.findByRole('region', { name: option })).findByRole('button', { name });
  await waitFor(() => expect(button).toBeEnabled());
  await act(async () => fireEvent.click(button));
}

async function savePicture(name = 'Save'): Promise<void> {
  vi.mocked(saveFile).mockClear();
  await press('Picture', name);
  await waitFor(() => expect(saveFile).toHaveBeenCalled());
}

it('offers the story with its headline, and the exact moment after one press', async () => {
  const getHeadline = share(`${RUN}&t=30000`);
  expect(getUrl()).toBe(`${PAGE}#/story?${RUN}&t=30000&e=7`);
  expect(screen.getByRole('link', { name: /story/ })).toHaveAttribute('href', `#/story?${RUN}&t=30000&e=7`);
  await screen.findByText(getHeadline());

  fireEvent.click(screen.getByRole('radio', { name: 'The exact moment' }));
  await waitFor(() => expect(getUrl()).toMatch(`${PAGE}#/play?${RUN}&t=30000&dare=`));
  expect(screen.queryByText(getHeadline())).toBeNull();
  await savePicture();
  expect(getLastDrawn().headline).toBeUndefined();
});

it.each([
  ['s=sandbox-overload&r=46&t=9000', '#/play?'],
  ['s=sandbox-overload&r=46&set=workers:2&t=9000', '#/story?'],
  ['s=poison&r=46&t=9000&p=desk', '#/story?s=poison&r=46&t=9000&p=desk&'],
])('%s is first offered as %s', (keys, start) => {
  share(keys);
  expect(getUrl()).toMatch(PAGE + start);
});

it('an untouched setup’s story is one press away', async () => {
  const getHeadline = share('s=sandbox-overload&r=46&t=9000');
  fireEvent.click(screen.getByRole('radio', { name: 'The story' }));
  await screen.findByText(getHeadline());
  expect(getUrl()).toBe(`${PAGE}#/story?s=sandbox-overload&r=46&t=9000&e=7`);
});

it('a run without a playground’s meters has no story', () => {
  share('s=poison&r=46&do=crash:worker-1@1000&t=9000', { isPlayground: false });
  expect(getUrl()).toMatch('#/play?');
  expect(screen.queryByRole('radio')).toBeNull();
});

it('the link can be copied while the story is being drafted', async () => {
  setStoryWorkerFactory(() => ({ listen() {}, post() {}, stop() {} }));
  share(`${RUN}&t=30000`);
  await act(async () => fireEvent.click(screen.getByRole('button', { name: 'Copy link' })));
  expect(getLastCopied()).toBe(`${PAGE}#/story?${RUN}&t=30000&e=7`);
});

it('after a failed draft, the link stays, and the picture shows the moment without a headline', async () => {
  setStoryWorkerFactory(() => ({ listen: (_, fail) => void setTimeout(fail, 0, 'broken'), post() {}, stop() {} }));
  share(`${RUN}&t=4000`);
  await savePicture();
  expect(getLastDrawn()).toMatchObject({ viewMicros: 4_000_000, headline: undefined });
  expect(getUrl()).toMatch('#/story?');
});

it.each([
  { viewMs: 30_000, endMs: 30_000 },
  // Before the last action, so the story ends 20 s after that action.
  { viewMs: 4_000, endMs: 29_000 },
])('from $viewMs ms, whatever has the headline shows the story’s end', async ({ viewMs, endMs }) => {
  const headline = share(`${RUN}&t=${viewMs}`)();
  await savePicture('Markdown');
  expect(getLastDrawn()).toMatchObject({ headline, viewMicros: endMs * 1_000 });
  expect(getSavedLink()).toMatch(`#/play?${RUN}&t=${endMs}&`);
  const [linkedPicture, , table] = String(getLastCopied()).split('\n\n');
  expect(table).toMatch(/^\| As it happened \| \d+ \|/m);
  expect(linkedPicture).toBe(`[![${headline}](sandbox-overload-${endMs}ms.png)](${getUrl()})`);

  await press('Clip', 'GIF');
  await waitFor(() => expect(getLastDrawn().endMicros).toBe(endMs * 1_000));
  expect(getLastDrawn().viewMicros).toBe((endMs - 10_000) * 1_000);
  expect(getLastDrawn().headline).toContain(headline);
  expect(getLastDrawn().headline).toContain(`${endMs / 1_000}.0`);
});

it('the embed and Send … carry the story', async () => {
  const send = vi.fn(async () => {});
  Object.assign(navigator, { share: send });
  onTestFinished(() => void Reflect.deleteProperty(navigator, 'share'));
  const headline = share(`${RUN}&t=30000`)();
  await screen.findByText(headline);
  await press('Embed', 'Copy HTML');
  expect(getLastCopied().replaceAll('&amp;', '&')).toContain(`src="${PAGE}#/story?ui=stage&${RUN}&t=30000&e=7"`);
  fireEvent.click(screen.getByRole('button', { name: 'Send …' }));
  expect(send).toHaveBeenCalledWith({ title: headline, url: getUrl() });
});

it('from a workshop’s last step, the story goes through its setup’s preview page', async () => {
  const mark = Object.assign(document.createElement('meta'), { name: 'scenario-pages', content: 's/' });
  document.head.append(mark);
  usePositionStore.setState({
    shown: { lesson: '02-load-balancing', stage: 'test', step: 'playground', phase: 'run' },
  });
  onTestFinished(() => {
    mark.remove();
    usePositionStore.setState({ shown: undefined });
  });
  share(`${RUN}&t=30000`);
  expect(getUrl()).toMatch('/s/sandbox-overload/#/story?');
  expect(followPreviewUrl(getUrl())).toBe(`${PAGE}#/story?${RUN}&t=30000&e=7`);
  fireEvent.click(screen.getByRole('radio', { name: 'The exact moment' }));
  await waitFor(() => expect(getUrl()).toMatch('#/learn/02-load-balancing?'));
});
