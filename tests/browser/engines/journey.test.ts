import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { BufferSource, EncodedPacketSink, Input, MP4 } from 'mediabunny';
import sirv from 'sirv';
import { afterEach, beforeEach, describe, expect, inject, onTestFinished, test } from 'vitest';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import { playIncident } from '#runs/on-call/playIncident.ts';
import { type Deal, dealShift, listOptions } from '#runs/on-call/shift.ts';
import { writeShiftLink } from '#runs/on-call/shiftLink.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { requestLink } from '../../runs/stories/support.ts';
import { ENGINES, launch } from '../../support/engines.ts';
import { EXITS, expectKillToSurvive } from '../../support/leaveAfterKill.ts';
import { draftWithTable } from '../../support/storyTable.ts';
import { Key, type Point, type WebDriverSession, waitUntil } from '../../support/webDriver.ts';

const LAPTOP = { width: 1366, height: 768 };
/** Both browsers round this up to their narrowest window, which still gets the phone layout. */
const PHONE = { width: 390, height: 768 };
/** Ten seconds of playback and one of the last frame, at 30 frames a second. */
const CLIP_FRAMES = 330;
/** The page takes a click on a button that has only just appeared for the second half of a double tap. */
const READING_MS = 500;

/** Runs in the page. Puts the next saved file into `window.name`, as a data URL, instead of downloading it. */
function interceptDownload(): void {
  const blobs = new Map<string, Blob | MediaSource>();
  const { createObjectURL } = URL;
  URL.createObjectURL = (blob) => {
    const url = createObjectURL(blob);
    blobs.set(url, blob);
    return url;
  };
  HTMLAnchorElement.prototype.click = function () {
    const reader = new FileReader();
    reader.onload = () => {
      window.name = String(reader.result);
    };
    reader.readAsDataURL(blobs.get(this.href) as Blob);
  };
  window.name = '';
}

/** Clicks a button of the Share dialog, and returns the saved file as a data URL. */
async function download(page: WebDriverSession, option: string, name: RegExp): Promise<string> {
  await page.evaluate(interceptDownload);
  await page.click(`[aria-label="${option}"] button`, name);
  return waitUntil(`the file of ${name}`, () => page.evaluate(() => window.name));
}

/** Runs in the page. Returns the fractions of light, dark and colourful pixels in a picture, or in a video's middle. */
async function measurePixels(url: string) {
  const media = document.createElement(url.startsWith('data:video') ? 'video' : 'img');
  const waitFor = (event: string) =>
    new Promise((resolve, reject) => {
      media.addEventListener(event, resolve);
      media.addEventListener('error', () => reject(new Error('The browser cannot decode the file.')));
    });
  if (media instanceof HTMLVideoElement) {
    media.src = URL.createObjectURL(await (await fetch(url)).blob());
    media.preload = 'auto';
    await waitFor('loadeddata');
    media.currentTime = media.duration / 2;
    await waitFor('seeked');
  } else {
    media.src = url;
    await waitFor('load');
  }
  const [width, height] = [640, 360];
  const context = Object.assign(document.createElement('canvas'), { width, height }).getContext('2d')!;
  context.drawImage(media, 0, 0, width, height);
  // WebKit can fire `seeked` before it has the frame, and then draws nothing. A video's frame, even a black one, is opaque.
  while (media instanceof HTMLVideoElement && context.getImageData(0, 0, 1, 1).data[3] === 0) {
    await new Promise(requestAnimationFrame);
    context.drawImage(media, 0, 0, width, height);
  }
  const { data } = context.getImageData(0, 0, width, height);
  const fractions = { light: 0, dark: 0, colourful: 0 };
  for (let at = 0; at < data.length; at += 4) {
    const [min, max] = [Math.min(...data.subarray(at, at + 3)), Math.max(...data.subarray(at, at + 3))];
    if (min > 200) fractions.light += 1 / (width * height);
    if (max < 100) fractions.dark += 1 / (width * height);
    if (max - min > 60) fractions.colourful += 1 / (width * height);
  }
  return fractions;
}

/** Expects the stage in the light theme: a light background with dark text and some colour. */
async function expectStagePicture(page: WebDriverSession, name: string, url: string): Promise<void> {
  const { light, dark, colourful } = await page.evaluate(measurePixels, url);
  expect(light, `light pixels in the ${name}`).toBeGreaterThan(0.7);
  expect(dark, `dark pixels in the ${name}`).toBeGreaterThan(0.002);
  expect(colourful, `colourful pixels in the ${name}`).toBeGreaterThan(0.002);
}

/** The frame number of each packet, in the order of the file. */
async function getFrameNumbers(dataUrl: string): Promise<number[]> {
  const source = new BufferSource(await (await fetch(dataUrl)).arrayBuffer());
  const track = await new Input({ source, formats: [MP4] }).getPrimaryVideoTrack();
  const numbers: number[] = [];
  for await (const { timestamp } of new EncodedPacketSink(track!).packets()) numbers.push(Math.round(timestamp * 30));
  return numbers;
}

/** Serves an empty page on an origin of its own until the test ends, and returns its URL. */
async function serveBlankPage(): Promise<string> {
  const server = createServer((_, response) => response.setHeader('content-type', 'text/html').end('<!doctype html>'));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
}

/** Runs in the page. Returns the middle of a server's disc, which is in the DOM while the run is paused. */
function getCentre(address: string): Point {
  const { x, y, width, height } = document.querySelector(`[data-address="${address}"] circle`)!.getBoundingClientRect();
  return { x: x + width / 2, y: y + height / 2 };
}

/** The commands in the page's address, as their values without the time: `crash:server-1`. */
async function getActions(page: WebDriverSession): Promise<readonly string[]> {
  const link = readLink(await page.evaluate(() => location.href), catalogue);
  if (!link.ok) throw new Error(link.problem.sentence);
  return link.value.scenario.script.map(({ atMs: _, ...command }) => Object.values(command).join(':'));
}

describe.each(ENGINES.map((engine) => [engine.name, engine] as const))('%s', (_, engine) => {
  let page: WebDriverSession;
  let stop: () => Promise<void>;
  beforeEach(async () => {
    ({ page, stop } = await launch(engine));
  });
  afterEach(() => stop?.());

  async function open(route: string, size = LAPTOP): Promise<void> {
    await page.resize(size);
    await page.goto(`${inject('pageUrl')}#/${route}`);
    await page.waitFor('[data-address]');
    // A phone has no timeline before the run.
    await page.waitFor(size === PHONE ? '[data-primary]' : '[aria-label="Moment of the run"][aria-busy="false"]');
  }

  test('at phone width, a user plays a run and kills the leader, and another server takes over', async () => {
    await open('play?s=kill-the-leader', PHONE);
    await page.click('[data-answers] button');
    await page.click('[data-primary]', /^Run it/);
    await page.click('[data-primary]', /^Kill the leader/);
    await page.waitFor('[data-verdict]');
    await page.waitFor('[aria-label="Result"] h2', /^Server 1 crashed\. Server [2-5] was elected/);
  });

  test('at phone width, a learner meets a goal, and the Result view draws its evidence', async () => {
    await page.resize(PHONE);
    await page.goto(`${inject('pageUrl')}#/learn/04-consensus?step=retries`);
    await page.click('button', /^Lose a reply/);
    await page.waitFor('[data-verdict]', /Goal met/);
    await page.waitFor('[aria-label="Result"] svg text', /^twice$/);
  });

  test('in a playground, a click kills a server, and a swipe cuts all links of another', async () => {
    await open('play?s=sandbox-raft&t=850');
    await page.waitFor('[data-address="server-1"] circle');
    const top = await page.evaluate(getCentre, 'server-1');
    const right = await page.evaluate(getCentre, 'server-2');
    const bottom = await page.evaluate(getCentre, 'server-3');
    const left = await page.evaluate(getCentre, 'server-5');
    await page.click('button[aria-label="Play"]');
    await page.drag(bottom);
    await page.waitFor('[data-address="server-3"]', /crashed/);

    // A V below the top server crosses its four links, and stays above the link between its two neighbours.
    const tip = { x: top.x, y: top.y + 0.9 * (right.y - top.y) };
    await page.drag({ x: left.x, y: top.y }, tip, { x: right.x, y: top.y });
    await waitUntil('the cuts in the link', async () => (await getActions(page)).length > 1);
    const cuts = [2, 3, 4, 5].map((other) => `cut:server-1:server-${other}`);
    expect((await getActions(page)).toSorted()).toEqual(['crash:server-3', ...cuts]);
  });

  test.each([
    { does: 'kills the leader', run: 's=sandbox-raft&t=850', button: /^Kill the leader/, sign: /crashed/ },
    { does: 'takes the web app down', run: 's=sandbox-web-app', button: /^Hang payments/, sign: /hangs/ },
  ])('a user $does and shares its story, which plays with the same facts as in Node', async ({ run, button, sign }) => {
    await open(`play?${run}`);
    await page.click('button', button);
    await page.waitFor('[data-address]', sign);
    await page.click('button', /^Share/);
    await page.waitFor('dialog a', /^Open the story/);
    await page.goto(await page.evaluate(() => document.querySelector<HTMLInputElement>('dialog [readonly]')!.value));
    await page.waitFor('[data-story="summary"] button', /^Watch it happen/);
    const story = draftWithTable(requestLink(await page.evaluate(() => location.hash)));
    const getTexts = (selector: string) =>
      page.evaluate(
        (query) => [...document.querySelectorAll(query)].map(({ textContent }) => textContent.replace(/\s/g, ' ')),
        selector,
      );
    expect(await getTexts('[data-story] [aria-live] > h2')).toEqual([story.headline]);

    await page.click('button', /^Watch it happen/);
    await page.waitFor('[data-story="steps"] [data-address]', sign);
    await waitUntil('the comparison', async () => {
      await page.type('body', Key.pageDown);
      return (await getTexts('[data-fix-table]')).length > 0;
    });
    expect(await getTexts('[data-figure]')).toEqual(
      story.rows.flatMap(({ cells }) => cells.map(({ figure }) => figure)),
    );
  });

  test('at phone width, a user plays an incident of On call, with the same figures as in Node', async () => {
    const [deal] = dealShift(1, { length: 1, worlds: ['work-queue'] }) as [Deal];
    const options = listOptions(deal);
    const fixIndex = options.findIndex(({ verdict }) => verdict === 'fixes');
    await page.resize(PHONE);
    await page.goto(inject('pageUrl') + writeShiftLink({ deals: [deal] }));
    await page.click('button', /^Start the shift/);
    await page.waitFor('[data-on-call="alert"] fieldset');
    await sleep(READING_MS);
    await page.click(`[aria-keyshortcuts="${fixIndex + 1}"]`);
    await page.waitFor('[aria-live] [data-verdict="fixes"]');
    const figure = await page.evaluate(() => document.querySelector('[data-counter] b')!.textContent);
    expect(figure.replace(/\s/g, ' ')).toBe(playIncident(deal).options[options[fixIndex]!.id]!.harm.figures.at(-1));
    await page.type('body', Key.pageDown);
    await page.waitFor('[data-on-call="debrief"] [data-chart]');
    await page.type('body', Key.pageDown);
    await page.waitFor('h2', /^100 of 100/);
  });

  test('a user steps to an election, opens a vote request and drops it', async () => {
    await open('play?s=sandbox-raft&t=50');
    await page.click('button', /^Step$/);
    await page.click('[data-card="step"] button', /RequestVote/);
    await page.click('[data-card="step"] button', /^S1$/);
    await page.click('[data-card="message"] button', /^Drop$/);
    await waitUntil('the drop in the link', async () => (await getActions(page)).length > 0);
    expect(await getActions(page)).toEqual([expect.stringMatching(/^drop:\d+$/)]);
  });

  test('a kill survives a reload, a link and Back before its frame', async () => {
    await page.resize(LAPTOP);
    for (const exit of EXITS) await expectKillToSurvive(exit, page, inject('pageUrl'));
  });

  test('offline, a worker imports its chunks from the service worker’s cache', async () => {
    // `dev` sends `no-store`, so the HTTP cache can't stand in.
    const server = createServer(sirv(inject('pageFolder'), { dev: true }));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const disconnect = () => server.close().closeAllConnections();
    onTestFinished(disconnect);
    await page.resize(LAPTOP);
    await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/#/limits`);
    await page.waitFor('footer', /this page works offline/);
    disconnect();
    await page.evaluate(() => location.assign('#/play?s=naive&t=2500'));
    await page.click('button', /^Why\?/);
    await page.waitFor('section', /after the queue had deleted it/);
  });

  test('“Why?” explains a lost job', async () => {
    await open('play?s=naive');
    await page.click('button', /^Play/);
    await page.click('button', /^Why\?/);
    await page.waitFor('section', /after the queue had deleted it/);
  });

  test('a rule typed into the editor passes its checks', async () => {
    await open('learn/01-work-queues?step=rule');
    const rule =
      'export const afterFailure = (failed: Failed) => failed.attempt >= 8 ? giveUp() : retryAfter(Math.min(8000, 500 * 2 ** failed.attempt) * failed.random);';
    const editor = '[role="textbox"][aria-label^="Your rule"]';
    await page.click(editor);
    await page.type(editor, `${Key.control}a`);
    await page.type(editor, rule);
    await page.waitFor('body', /All 4 pass\./);
  });

  test('Share’s preview, PNG, GIF and MP4 show the stage, and the MP4 has every frame', async () => {
    await open('play?s=naive&t=2500');
    await page.click('button', /^Share/);
    await page.waitFor('dialog img');
    const preview = await page.evaluate(() => document.querySelector<HTMLImageElement>('dialog img')!.src);
    await expectStagePicture(page, 'preview', preview);
    const files = new Map([
      ['PNG', await download(page, 'Picture', /^Save$/)],
      ['GIF', await download(page, 'Clip', /^GIF$/)],
    ]);
    // Whether there is an H.264 encoder depends on the system's libraries.
    const hasEncoder = await page.evaluate(async () => {
      const config = { codec: 'avc1.42001f', width: 960, height: 540 };
      return 'VideoEncoder' in window && (await VideoEncoder.isConfigSupported(config)).supported;
    });
    if (hasEncoder) {
      const video = await download(page, 'Clip', /^MP4$/);
      expect(await getFrameNumbers(video)).toEqual([...Array(CLIP_FRAMES).keys()]);
      files.set('MP4', video);
    }
    // The page's content security policy allows no videos.
    await page.goto(await serveBlankPage());
    for (const [name, url] of files) await expectStagePicture(page, name, url);
  });
});
