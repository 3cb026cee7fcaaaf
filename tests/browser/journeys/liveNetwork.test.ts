import { once } from 'node:events';
import { createServer } from 'node:http';
import type { Page } from 'playwright';
import { inject, onTestFinished } from 'vitest';
import { deriveNotesKey } from '#cli/live/guards.ts';
import { createPageHandlers } from '#cli/live/staticFiles.ts';
import {
  action,
  expect,
  getPositionMicros,
  LAPTOP,
  pause,
  play,
  scrubTo,
  waitForIdle,
  waitUntilPlayable,
} from '../../support/journey.ts';
import { killLiveServer, SECRET } from '../../support/liveServer.ts';
import { expectSameRun, liveTest as test } from '../../support/liveSession.ts';

/** Freezes a page and its timers, as browsers do with background tabs. Returns a function that resumes it. */
async function freeze(page: Page): Promise<() => Promise<void>> {
  const session = await page.context().newCDPSession(page);
  await session.send('Page.setWebLifecycleState', { state: 'frozen' });
  return async () => {
    await session.send('Page.setWebLifecycleState', { state: 'active' });
  };
}

test('presenter and participants show the same run despite network faults', async ({ room }) => {
  const [slow, held, cut] = [
    await room.startProxy({ delayMs: 300 }),
    await room.startProxy({ bufferResponses: true }),
    await room.startProxy(),
  ];
  const presenter = await room.open(`${slow.url}/#lead=${SECRET}`, LAPTOP);
  const phones = [await room.open(held.url), await room.open(cut.url), await room.openParticipant()];
  await presenter.getByRole('dialog').getByText('3 here').waitFor();
  await presenter.keyboard.press('Escape');
  await presenter.evaluate(() => {
    location.hash = '#/play?s=naive';
  });
  await waitUntilPlayable(presenter);
  await expectSameRun(presenter, phones);

  /** Seeks the presenter, kills a worker there, plays briefly and pauses. */
  const killWorkerAt = async (toMs: number) => {
    await scrubTo(presenter, toMs);
    const from = await getPositionMicros(presenter);
    await action(presenter, 'Kill a worker').click();
    await play(presenter);
    await expect.poll(() => getPositionMicros(presenter)).toBeGreaterThan(from + 100_000);
    await pause(presenter);
  };
  await killWorkerAt(300);
  await expectSameRun(presenter, phones);

  cut.cut();
  const wake = await freeze(phones[2]!);
  await killWorkerAt(600);
  await expectSameRun(presenter, [phones[0]!]);
  await phones[1]!.getByText('No connection to the screen.').waitFor();
  cut.restore();
  await wake();
  await expectSameRun(presenter, phones);

  await room.killServer();
  await killWorkerAt(200);
  await room.startServer();
  await expectSameRun(presenter, phones);
});

test('a participant recovers automatically from a failed chunk load', async ({ room }) => {
  const network = await room.startProxy({ failingPaths: /replicated-queue/ });
  const presenter = await room.openPresenter();
  const phone = await room.open(network.url);
  await presenter.getByRole('dialog').getByText('1 here').waitFor();
  await presenter.keyboard.press('Escape');
  const isLost = phone.waitForEvent('requestfailed', (request) => request.url().includes('replicated-queue'));
  await presenter.evaluate(() => {
    location.hash = '#/play?s=kill-the-leader';
  });
  await isLost;
  await phone.getByText('Look at the screen.').waitFor();
  network.restore();
  await waitUntilPlayable(presenter);
  await expectSameRun(presenter, [phone]);
});

test('a presenter whose first join failed still takes control, and hides its secret', async ({ room }) => {
  const network = await room.startProxy({ failingPaths: /assets\/live-[\w-]{8}\.js/ });
  const presenter = await room.open(`${network.url}/#lead=${SECRET}`, LAPTOP);
  await presenter.waitForEvent('load');
  expect(presenter.url()).not.toContain(SECRET);
  network.restore();
  await room.openParticipant();
  await presenter.getByRole('dialog').getByText('1 here').waitFor();
  await waitForIdle(presenter);
  expect(await presenter.evaluate(() => JSON.stringify([location.href, history.state]))).not.toContain(SECRET);
});

test('a presenter keeps the room if the start page’s pictures fail to load, and gets them later', async ({ room }) => {
  const network = await room.startProxy({ failingPaths: /assets\/worlds\.prepared-/ });
  const presenter = await room.open(`${network.url}/#lead=${SECRET}`, LAPTOP);
  const getFailedUrls = async () => (await presenter.consoleMessages()).map((one) => one.location().url).join();
  await expect.poll(getFailedUrls).toContain('worlds.prepared');
  await room.openParticipant();
  await presenter.getByRole('dialog').getByText('1 here').waitFor();
  network.restore();
  // This browser may have cached the failed import (`ui/lazyModule.ts`).
  await presenter.reload();
  await presenter.locator('svg[data-preset]').first().waitFor({ state: 'attached' });
});

test('a participant streams again after a stall that left its connections dead', async ({ room }) => {
  const network = await room.startProxy();
  const phone = await room.open(network.url);
  await phone.getByText('Look at the screen.').waitFor();
  network.stall();
  const notice = phone.getByText('No connection to the screen.');
  await notice.waitFor();
  const isStreaming = phone.waitForResponse(/\/news\?heard=[\w.]*$/);
  network.restore();
  await notice.waitFor({ state: 'detached' });
  await isStreaming;
});

test('the remote says when a press was lost, until one arrives', async ({ room }) => {
  const network = await room.startProxy({ failingPaths: /\/steer$/ });
  await room.openPresenter();
  const notes = await room.open(`${network.url}/#notes=${deriveNotesKey(SECRET)}`);
  const button = notes.getByRole('button', { name: 'You are the servers', exact: true });
  await button.click();
  await notes.getByRole('alert').waitFor();
  network.restore();
  await button.click();
  await notes.getByRole('alert').waitFor({ state: 'detached' });
});

test('a trainer’s link that is pasted into an open tab leads the room, and hides its secret', async ({ room }) => {
  const page = await room.openParticipant(LAPTOP);
  await page.getByText('Look at the screen.').waitFor();
  await page.evaluate((secret) => {
    location.hash = `#lead=${secret}`;
  }, SECRET);
  await page
    .getByRole('dialog')
    .getByText(/\d here/)
    .waitFor();
  expect(page.url() + (await page.content())).not.toContain(SECRET);
});

test('a server without a workshop hides the trainer’s secret, and a reload leads once one runs', async ({ room }) => {
  await room.killServer();
  const { serveIndex, serveFile } = createPageHandlers(inject('pageFolder'), '');
  const other = createServer((request, response) =>
    request.url === '/' ? serveIndex(response) : serveFile(request.url!, request, response),
  );
  onTestFinished(() => other.close().closeAllConnections());
  await once(other.listen(room.port, '127.0.0.1'), 'listening');
  const page = await room.openPresenter();
  await page.getByText('This page does not exist.').waitFor();
  expect(page.url() + (await page.content())).not.toContain(SECRET);
  await waitForIdle(page);
  await killLiveServer(other);
  await room.startServer();
  await page.reload();
  await page
    .getByRole('dialog')
    .getByText(/\d here/)
    .waitFor();
});
