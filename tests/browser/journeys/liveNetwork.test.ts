import type { Page } from 'playwright';
import { type BadNetwork, badNetwork, type Faults } from '../../support/badNetwork.ts';
import { action, button, expect, LAPTOP, microsOf, playable, scrubTo } from '../../support/journey.ts';
import { expectSameRun, liveTest } from '../../support/liveRoom.ts';
import { SECRET } from '../../support/liveServer.ts';

/** The browser stops a page that nobody sees, with all its timers. */
async function freeze(page: Page): Promise<() => Promise<void>> {
  const session = await page.context().newCDPSession(page);
  await session.send('Page.setWebLifecycleState', { state: 'frozen' });
  return async () => {
    await session.send('Page.setWebLifecycleState', { state: 'active' });
  };
}

const test = liveTest.extend('connect', async ({ room }, { onCleanup }) => {
  const networks: BadNetwork[] = [];
  onCleanup(async () => {
    await Promise.all(networks.map(({ end }) => end()));
  });
  return async (faults?: Faults) => {
    const network = await badNetwork(room.port, faults);
    networks.push(network);
    return network;
  };
});

test('wall and phones show the same run, whatever the network does', async ({ room, connect }) => {
  const [slow, held, cut] = [await connect({ delayMs: 300 }), await connect({ holdsBack: true }), await connect()];
  const wall = await room.open(`${slow.address}/#lead=${SECRET}`, LAPTOP);
  const phones = [await room.open(held.address), await room.open(cut.address), await room.openPhone()];
  await wall.getByRole('dialog').getByText('3 here').waitFor();
  await wall.keyboard.press('Escape');
  await wall.evaluate(() => {
    location.hash = '#/play?s=naive';
  });
  await playable(wall);
  await expectSameRun(wall, phones);

  /** The wall goes on, changes the past, and stands somewhere. */
  const goOn = async (toMs: number) => {
    await scrubTo(wall, toMs);
    const from = await microsOf(wall);
    await action(wall, 'Kill a worker').click();
    await expect.poll(() => microsOf(wall)).toBeGreaterThan(from + 100_000);
    await button(wall, 'Pause').click();
  };
  await goOn(300);
  await expectSameRun(wall, phones);

  cut.cut();
  const wake = await freeze(phones[2]!);
  await goOn(600);
  await expectSameRun(wall, [phones[0]!]);
  await phones[1]!.getByText('No connection to the wall.').waitFor();
  cut.mend();
  await wake();
  await expectSameRun(wall, phones);

  await room.killServer();
  await goOn(200);
  await room.startServer();
  await expectSameRun(wall, phones);
});

test('a phone that could not fetch a part of the page finds to the wall by itself', async ({ room, connect }) => {
  const network = await connect({ loses: /replicated-queue/ });
  const wall = await room.openWall();
  const phone = await room.open(network.address);
  await wall.getByRole('dialog').getByText('1 here').waitFor();
  await wall.keyboard.press('Escape');
  const isLost = phone.waitForEvent('requestfailed', (request) => request.url().includes('replicated-queue'));
  await wall.evaluate(() => {
    location.hash = '#/play?s=kill-the-leader';
  });
  await isLost;
  await phone.getByText('Look at the wall.').waitFor();
  network.mend();
  await playable(wall);
  await expectSameRun(wall, [phone]);
});

test('a wall that could not join at first still leads, and its secret stays out of sight', async ({
  room,
  connect,
}) => {
  const network = await connect({ loses: /assets\/live-[\w-]{8}\.js/ });
  const wall = await room.open(`${network.address}/#lead=${SECRET}`, LAPTOP);
  await wall.waitForEvent('load');
  expect(wall.url()).not.toContain(SECRET);
  network.mend();
  await room.openPhone();
  await wall.getByRole('dialog').getByText('1 here').waitFor();
  expect(await wall.evaluate(() => JSON.stringify([location.href, history.state]))).not.toContain(SECRET);
});
