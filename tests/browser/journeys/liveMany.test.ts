import type { Page } from 'playwright';
import { button, expect, LAPTOP, playable } from '../../support/journey.ts';
import { expectSameRun, liveTest } from '../../support/liveRoom.ts';

const HOST = 'http://workshop.example/';
const test = liveTest.extend('served', { secret: undefined, addresses: [HOST], site: HOST });

test('each trainer on a host for many has phones of their own, also after its server was started anew', async ({
  room,
}) => {
  const walls = [await room.open('/lead', LAPTOP), await room.open('/lead', LAPTOP)];
  const phones: Page[] = [];
  for (const wall of walls) {
    // The trainer's secret is out of sight, and people see where to go.
    const { href, pathname } = new URL(wall.url());
    expect(href).toMatch(/\/[0-9a-z]{12}$/);
    await wall
      .getByRole('dialog')
      .getByText(HOST + pathname.slice(1), { exact: true })
      .waitFor();
    phones.push(await room.open(pathname));
    await wall.getByRole('dialog').getByText('1 here').waitFor();
    await wall.keyboard.press('Escape');
  }
  const presets = ['naive', 'kill-the-leader'];
  for (const [place, wall] of walls.entries()) {
    await wall.evaluate((hash) => {
      location.hash = hash;
    }, `#/play?s=${presets[place]}`);
    await playable(wall);
  }
  const expectEachTheirOwn = async () => {
    for (const [place, wall] of walls.entries()) {
      await expectSameRun(wall, [phones[place]!]);
      expect(phones[place]!.url()).toContain(presets[place]);
    }
  };
  await expectEachTheirOwn();

  await room.killServer();
  for (const wall of walls) await wall.keyboard.press('ArrowRight');
  await room.startServer();
  // A wall and a phone that are loaded anew find their workshop, although the server has never heard of it.
  await phones[0]!.reload();
  await walls[1]!.reload();
  await expectEachTheirOwn();
  await button(walls[0]!, '1 here').waitFor();
});
