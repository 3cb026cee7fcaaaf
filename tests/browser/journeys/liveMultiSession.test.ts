import type { Page } from 'playwright';
import { deriveSessionName } from '#cli/live/guards.ts';
import { button, expect, LAPTOP, waitUntilPlayable } from '../../support/journey.ts';
import { SECRET } from '../../support/liveServer.ts';
import { expectSameRun, liveTest } from '../../support/liveSession.ts';

const HOST = 'http://workshop.example/';
const test = liveTest.extend('serverOptions', { secret: undefined, addresses: [HOST], site: HOST });

test('each session on a shared host has its own participants, even after a server restart', async ({ room }) => {
  const presenters = [await room.open('/lead', LAPTOP), await room.open('/lead', LAPTOP)];
  const phones: Page[] = [];
  for (const presenter of presenters) {
    // The URL hides the trainer's secret, and the dialog shows the join URL.
    const { href, pathname } = new URL(presenter.url());
    expect(href).toMatch(/\/[0-9a-z]{12}$/);
    await presenter
      .getByRole('dialog')
      .getByText(HOST + pathname.slice(1), { exact: true })
      .waitFor();
    phones.push(await room.open(pathname));
    await presenter.getByRole('dialog').getByText('1 here').waitFor();
    await presenter.keyboard.press('Escape');
  }
  const presets = ['naive', 'kill-the-leader'];
  for (const [index, presenter] of presenters.entries()) {
    await presenter.evaluate((hash) => {
      location.hash = hash;
    }, `#/play?s=${presets[index]}`);
    await waitUntilPlayable(presenter);
  }
  const expectSeparateRuns = async () => {
    for (const [index, presenter] of presenters.entries()) {
      await expectSameRun(presenter, [phones[index]!]);
      expect(phones[index]!.url()).toContain(presets[index]);
    }
  };
  await expectSeparateRuns();

  await room.killServer();
  for (const presenter of presenters) await presenter.keyboard.press('Shift+ArrowRight');
  await room.startServer();
  // After a reload, a presenter and a participant rejoin their session, although the restarted server doesn't know it.
  await phones[0]!.reload();
  await presenters[1]!.reload();
  await expectSeparateRuns();
  await button(presenters[0]!, '1 here').waitFor();
});

test('a phone is told that a name is unknown, and joins when its projector appears', async ({ room }) => {
  const path = `/${deriveSessionName(SECRET)}`;
  const phone = await room.open(path);
  await phone.getByRole('heading', { name: /no workshop/i }).waitFor();
  await room.open(`${path}#lead=${SECRET}`, LAPTOP);
  await phone.getByRole('heading', { name: 'You’re in.' }).waitFor();
});
